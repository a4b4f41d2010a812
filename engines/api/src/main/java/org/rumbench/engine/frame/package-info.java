/// The parts that every engine needs, whatever its data structure: lifecycle, group commit, write stalls, the purge
/// fence and jobs. An engine extends [FramedEngine] and shares its [EngineFrame] with its parts. Nothing here knows a
/// file format.
@NullMarked
package org.rumbench.engine.frame;

import org.jspecify.annotations.NullMarked;
