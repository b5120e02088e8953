/**
 * The adapter for SOFAJRaft, with its default settings. Commands and answers are sent as plain bytes through JRaft's own remoting layer.
 * This is the cheapest serialization that a user of JRaft can configure.
 */
@NullMarked
package io.balsa.peers.jraft;

import org.jspecify.annotations.NullMarked;
