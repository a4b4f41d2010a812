/// Control requests and version tags for nodes and clients in separate processes. Both wrap the network, so that they
/// share a node's port and its TLS, and neither the node nor the client knows of them.
@NullMarked
package org.rumbench.cluster.control;

import org.jspecify.annotations.NullMarked;
