/** One Raft group on a node, without a thread, socket or ring of its own. Start with {@code Replica}. */
@NullMarked
package io.balsa.node.replica;

import org.jspecify.annotations.NullMarked;
