/** Decides when another node should lead, and notifies the leadership listeners. */
@NullMarked
package io.balsa.node.replica.leadership;

import org.jspecify.annotations.NullMarked;
