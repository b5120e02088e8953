/** The settings that the parts of a node get in place of the whole {@link io.balsa.node.NodeConfig}. Not part of the API. */
@NullMarked
package io.balsa.node.settings;

import org.jspecify.annotations.NullMarked;
