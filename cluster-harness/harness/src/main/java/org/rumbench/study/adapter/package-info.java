/// Shows what it costs to make an external engine a replica.
@NullMarked
package org.rumbench.study.adapter;

import org.jspecify.annotations.NullMarked;
