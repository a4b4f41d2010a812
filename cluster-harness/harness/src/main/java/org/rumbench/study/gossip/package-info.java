/// The cost and quality of failure detection by cluster size, modelled with the failure detectors of real nodes.
@NullMarked
package org.rumbench.study.gossip;

import org.jspecify.annotations.NullMarked;
