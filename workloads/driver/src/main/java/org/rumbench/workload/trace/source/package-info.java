/// Imports the text traces of other systems. A reader per format parses lines, and the mapper turns their operations
/// into gets, puts, deletes and scans. Streams enter and leave; files and compression belong to the command line.
@NullMarked
package org.rumbench.workload.trace.source;

import org.jspecify.annotations.NullMarked;
