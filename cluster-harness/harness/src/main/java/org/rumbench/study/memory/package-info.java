/// Designs under one memory budget: whether each fits, and what a get then reads from the device.
@NullMarked
package org.rumbench.study.memory;

import org.jspecify.annotations.NullMarked;
