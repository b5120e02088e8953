/**
 * Applies committed commands to the state machine, exactly once, and executes linearizable queries.
 *
 * <p>{@link io.balsa.apply.ApplyAgent} calls the {@link io.balsa.statemachine.StateMachine} for each committed entry of the log.
 * {@link io.balsa.apply.SessionTable} detects repeated commands, and {@link io.balsa.apply.ReadQueue} holds queries until they may be executed.
 *
 * <pre>{@code
 *                 commit index                                 read id, index
 *                      |                                             |
 *   log ---- committed entries ---> ApplyAgent <--- queries --- ReadQueue
 *                                    |  |    |
 *                     admit, complete|  |    | one reply at a time
 *                                    v  |    v
 *                        SessionTable   |   egress ring ---> gateway ---> client
 *                                       v
 *                                  StateMachine
 * }</pre>
 *
 * <h2>Exactly once (Raft dissertation, section 6.3)</h2>
 *
 * <p>Raft alone applies a command at least once. A client without a response does not know whether its command was committed. It sends the
 * command again, perhaps to another leader, so the log may contain it twice.
 *
 * <p>Therefore a client opens a session and numbers its commands in it. The id of a session is the index of the entry that opened it. Each
 * replica has a {@code SessionTable} and applies only commands whose pair of session and sequence number is new. For a repeated command, it
 * returns the stored reply. Three rules limit the memory for this:
 *
 * <ul>
 *   <li>Each command contains the sequence number up to which the client has received all replies. The replicas delete these replies. A
 *       repetition of such a command is rejected as {@code REPLY_EVICTED} and never applied.
 *   <li>The sequence number of a command may exceed that number by at most the session's window. Inside the window, commands may be in the
 *       log in any order, which happens after a client has sent them again. Commands beyond the window are rejected as
 *       {@code WINDOW_EXCEEDED}.
 *   <li>The number of sessions and the bytes of replies are limited. If a limit is exceeded, the least recently used session is evicted.
 *       Its later commands are rejected as {@code SESSION_UNKNOWN}, and its client must treat the outcome of all commands without a reply
 *       as unknown.
 * </ul>
 *
 * <p>All replicas must make the same decisions, otherwise some would apply a command that others reject. So each decision depends only on
 * the log. The limits are in the entry that opens a session. "Recently used" refers to the position in the log, not to a clock.
 *
 * <p>Responses are part of the replicated state, and so is their maximum length. This limit is stored in the log, like the other limits. If
 * the buffers of a node are smaller than a response, the node stores the response but answers {@code RESPONSE_TOO_LARGE}.
 *
 * <p>Members of the first release ignore the limit in the log and use {@code max.response.bytes}. So the point at which the limit takes
 * effect depends on the cluster:
 *
 * <ul>
 *   <li>If the first entry of the log has an {@link io.balsa.log.LogOrigin origin}, a later release has created the log. The limit is then
 *       valid from that entry on.
 *   <li>In an older log, the limit starts with the first session that is opened while all members are connected and support it. Until then,
 *       {@code max.response.bytes} must be the same on all nodes and must not change.
 * </ul>
 *
 * <h2>Versions of commands</h2>
 *
 * <p>During a rolling upgrade, old and new builds of a state machine apply the same log. A new command would make their states differ. So
 * each state machine names the newest command version that it can apply ({@code StateMachine.commandVersion}), and the log contains the
 * active version:
 *
 * <pre>
 *   log    ... | command | command | VERSION 1 | command | ...
 *                 as version 0                    as version 1, on every node
 * </pre>
 *
 * <p>The leader appends that entry as soon as all members can apply the version ({@code io.balsa.node.CommandVersions}). The state machine
 * reads the version from each command and does not store it. Snapshots contain it.
 *
 * <p>A node with an older state machine can still receive such a log, for example if it returned to its old build. It stops at the entry or
 * at the snapshot and reports the reason. A node of the first release also stops at the entry, because it does not know its type. It also
 * rejects such a snapshot.
 *
 * <h2>Time and timers</h2>
 *
 * <p>A {@link io.balsa.statemachine.TimedStateMachine} gets the time from the log, so it is the same on all nodes:
 *
 * <pre>
 *   log    ... | TIME 12:00:00.000 | command | command | TIME 12:00:00.003 | command | ...
 *                                                         timers until .003 expire here, on every node
 * </pre>
 *
 * <p>The leader appends such an entry before commands, at most once per duty cycle and millisecond, and when a timer has expired
 * ({@code io.balsa.node.LeaderClock}). An entry with an earlier time than the current one has no effect. The timers of one entry expire one
 * by one, like commands, so a node with many of them still answers its members.
 *
 * <p>Clock and timers are in the snapshots, before the sessions. Without a {@code TimedStateMachine}, log and snapshots contain neither.
 *
 * <h2>Sessions</h2>
 *
 * <p>A {@link io.balsa.statemachine.SessionStateMachine} learns which sessions open and end. A session ends because its client closes it,
 * or because it is evicted. Both events depend only on the log, so the state machine may change its state when it is notified. If it is a
 * {@code TimedStateMachine}, too, the leader also sets the clock before these entries.
 *
 * <h2>Events</h2>
 *
 * <p>The state machine can send {@link io.balsa.statemachine.Events} to sessions. Every replica numbers and keeps them, so a client can get
 * them from any leader:
 *
 * <pre>{@code
 *   client                                  node
 *     | ReceiveEvents after 7                 |
 *     |======================================>|  waits until there is an event 8
 *     |                    Reply: 8, 9 and 10 |
 *     |<======================================|
 *     | ReceiveEvents after 10                |
 *     |======================================>|
 * }</pre>
 *
 * <p>The log contains no acknowledgements. Each session keeps its newest events up to a limit, which follows from the limits in the log. So
 * all replicas delete the same events. A request for events waits like a linearizable query. So a new leader knows the session and all
 * events that the client has seen.
 *
 * <p>Snapshots contain the events before the sessions. A snapshot without events has the format of the first release.
 *
 * <h2>Linearizable reads (section 6.4)</h2>
 *
 * <p>A query is not written to the log. The leader remembers its commit index and asks a majority to confirm that it is still the leader.
 * It then waits until it has applied the log up to this index. So the query sees all commands that were acknowledged before it arrived.
 *
 * <p>A follower asks its leader for these first steps, and then waits until it has applied the log itself. For each query, the consensus
 * core reports the index that must be applied first, or that the query cannot be executed. {@code ReadQueue} holds the query until then.
 * Each query gets exactly one response, which may be {@code NOT_LEADER}.
 *
 * <p>A query with another {@link io.balsa.client.ReadMode} does not wait in the queue if the current state is fresh enough for it.
 *
 * <h2>Snapshots (Raft paper, section 7)</h2>
 *
 * <pre>
 *   apply thread      ApplyAgent.beginSnapshot: sessions copied, StateMachine.beginSnapshot      awaitRestore: applies nothing
 *                            |  AppliedSnapshot                                                        |
 *                            v                                                                         v
 *   snapshot thread   SnapshotAgent: a piece per cycle ---> SnapshotWriter ... SnapshotStore ... SnapshotReader ---> restore
 * </pre>
 *
 * <p>A snapshot contains the sessions and the state at the same index, so commands are still applied exactly once after it was loaded. The
 * apply thread only copies the sessions and waits until the state machine has created a view of its state. It then continues to apply
 * commands while the view is written. If loading a snapshot fails half-way, the node applies no further entries.
 *
 * <h2>Back-pressure</h2>
 *
 * <p>An entry is applied once, but the ring for responses may have no space for its reply. At most one reply waits, and meanwhile the node
 * applies no entry and executes no query. The gateway always empties the ring, even if clients are slow, so the wait ends.
 */
@NullMarked
package io.balsa.apply;

import org.jspecify.annotations.NullMarked;
