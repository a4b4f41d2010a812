/// What anti-entropy costs each design, beside hinted handoff.
@NullMarked
package org.rumbench.study.repair;

import org.jspecify.annotations.NullMarked;
