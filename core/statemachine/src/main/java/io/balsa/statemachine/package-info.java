/**
 * The interfaces that a service implements, and the interfaces that the node provides to the service.
 *
 * <p>A service is a {@link io.balsa.statemachine.StateMachine}. It reads commands from a {@link io.balsa.statemachine.CommittedCommand} and
 * writes responses to a {@link io.balsa.statemachine.ResponseWriter}. All nodes apply the same commands in the same order, each one exactly
 * once. A {@link io.balsa.statemachine.StateSnapshot} saves the state, so that the node can delete old log entries.
 *
 * <p>Three interfaces add further features, and a state machine may combine them:
 *
 * <ul>
 *   <li>A {@link io.balsa.statemachine.TimedStateMachine} gets a time that is the same on all nodes, and {@link io.balsa.statemachine.Timers}.
 *   <li>A {@link io.balsa.statemachine.SessionStateMachine} learns when client sessions open and end, and can send
 *       their clients {@link io.balsa.statemachine.Events}.
 *   <li>A {@link io.balsa.statemachine.DiskStateMachine} keeps its state in files, which outlive a restart.
 * </ul>
 *
 * <p>The internal package {@code io.balsa.apply} calls the state machine, and explains how these guarantees are kept.
 *
 * <h2>Memory</h2>
 *
 * <p>A node must apply each committed command. If it cannot, it stops, and stops again at the same command after a restart. All nodes apply
 * the same commands, so the whole cluster would stop.
 *
 * <p>So a state machine must report a lack of memory before the command is added to the log. The leader calls {@code StateMachine.canTake}
 * before it accepts a command. If little memory is left, the leader rejects commands that would make the state larger. Queries and
 * deletions still work. A follower may have less memory than its leader. {@code StateMemory} then allocates memory beyond the follower's
 * limit, so that the follower can still apply the command.
 *
 * <h2>Buffers in snapshots</h2>
 *
 * <p>Snapshot code must not use an Agrona buffer class that the JVM has not loaded yet. If a process has loaded only {@code UnsafeBuffer},
 * the JIT compiler calls its methods directly. If another class is loaded later, such as {@code ExpandableArrayBuffer}, the JVM discards
 * all compiled code that contains these direct calls. This affects the whole commit path, and clients wait until the code is compiled
 * again. Balsa itself uses only {@code UnsafeBuffer}. A state machine that needs another buffer class should create an instance in its
 * constructor.
 */
@NullMarked
package io.balsa.statemachine;

import org.jspecify.annotations.NullMarked;
