/// CPU profiling of the measured phases.
@NullMarked
package org.rumbench.study.profile;

import org.jspecify.annotations.NullMarked;
