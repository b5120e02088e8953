/** What the parts of a node derive from its {@link io.balsa.node.NodeConfig}. Not part of the API. */
@NullMarked
package io.balsa.node.settings;

import org.jspecify.annotations.NullMarked;
