/**
 * Raft with the calls of raft-rs and etcd's Raft, for programs that bring their own log, transport and state machine. Start with
 * {@link io.balsa.consensus.raw.RawNode}.
 *
 * <p>This package only translates; {@link io.balsa.consensus.Raft} decides. {@code Inbox} turns messages into its inputs, after
 * {@code MessageCheck} has accepted them. {@code Outbox} turns its outputs into messages, and {@code ReadyCollector} collects the other
 * outputs. {@code EntryLog} and {@code Reads} keep the bytes that {@code Raft} never sees. {@code Aliases} gives it small ids.
 *
 * <p>Ownership: byte arrays are never copied. Do not change an array that you have passed to this package, or received from it.
 */
@NullMarked
package io.balsa.consensus.raw;

import org.jspecify.annotations.NullMarked;
