/** The program that runs one node: its settings, a {@code RaftNode}, the store's state machine and the gateways. */
@NullMarked
package io.balsa.kv.tools.server;

import org.jspecify.annotations.NullMarked;
