/**
 * A replicated service written with objects: commands, queries and results instead of buffers and offsets.
 *
 * <p>A service implements {@link io.balsa.typed.TypedStateMachine}. It is a {@link io.balsa.statemachine.StateMachine} that already
 * implements the methods for buffers. {@link io.balsa.typed.TypedClient} sends the commands and queries. Both use the same
 * {@link io.balsa.typed.Codecs}.
 *
 * <pre>{@code
 *   TypedClient.command(C) --- bytes ---> log ---> TypedStateMachine.apply(C)
 *              R  <------------ bytes -------------------------' R
 * }</pre>
 *
 * <p>This package allocates some objects and copies bytes for each command. A service that must not allocate implements
 * {@code StateMachine} itself.
 *
 * <h2>The bytes of a command</h2>
 *
 * <pre>
 *   0                 2
 *   | version, uint16 | as the codec encodes the command ...
 * </pre>
 *
 * <p>The version is the lowest {@link io.balsa.statemachine.StateMachine#commandVersion commandVersion} that can apply the command. Until that
 * version is active, all nodes reject the command. Old and new builds reject it with the same text. The nodes do not decode such a
 * command, because with some codecs an old build would silently skip new fields. Queries and results have no version; they consist only of
 * the codec's bytes.
 */
@NullMarked
package io.balsa.typed;

import org.jspecify.annotations.NullMarked;
