/// Compares designs at equal space, along each design's ladder of settings.
@NullMarked
package org.rumbench.study.frontier;

import org.jspecify.annotations.NullMarked;
