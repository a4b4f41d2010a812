/// Tests of what both trees share.
@NullMarked
package org.rumbench.lsm.core;

import org.jspecify.annotations.NullMarked;
