/**
 * The adapter for SOFAJRaft, with its default settings. Commands and answers are sent as plain bytes through JRaft's own remoting layer. No
 * serializer that a user can register is cheaper.
 */
@NullMarked
package io.balsa.peers.jraft;

import org.jspecify.annotations.NullMarked;
