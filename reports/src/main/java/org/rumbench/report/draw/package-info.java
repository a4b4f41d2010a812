/// SVG charts, HTML tables and the page shell. Numbers and text enter; escaped markup leaves. What to show is decided
/// by the sections in `org.rumbench.report`.
@NullMarked
package org.rumbench.report.draw;

import org.jspecify.annotations.NullMarked;
