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
 * <p>{@code ApplyAgent} stays on the duty cycle. The {@code ReplicatedState} has one <em>owner</em> at a time: the cycle, an
 * apply thread, or the snapshot thread. The owner runs turns with the {@code Applier}, and takes or loads snapshots with
 * {@link io.balsa.apply.StateSnapshots}. {@link io.balsa.apply.progress.ApplyProgress} records the owner, and the parts that have work.
 *
 * <p>Other packages reach the state only through an {@link io.balsa.apply.OwnedState}. {@link io.balsa.apply.ApplyAgent#tryState} returns
 * null instead of this view while another thread is the owner. So NullAway rejects a caller that forgets the check.
 *
 * <h2>Exactly once (Raft dissertation, section 6.3)</h2>
 *
 * <p>With Raft alone, a command may be applied more than once. A client that has received no response does not know
 * whether its command was committed. It sends the command again, perhaps to another leader, so the log may contain it
 * twice.
 *
 * <p>Therefore a client opens a session and gives each command a sequence number in that session. The id of a session
 * is the index of the entry that opened it. Each replica has a {@code SessionTable}. The replica applies a command only
 * if the pair of session id and sequence number is new. For a repeated command, the replica returns the stored reply.
 * Three rules limit the memory for stored replies:
 *
 * <ul>
 *   <li>Each command contains the sequence number up to which the client has received all replies. The replicas delete
 *       these replies. If a command arrives again after its reply was deleted, it is rejected as {@code REPLY_EVICTED}
 *       and never applied.
 *   <li>A session has a window: a fixed count of sequence numbers after the last acknowledged one. Commands in the window may be in the log
 *       in any order. Their order can change when a client sends them again. Commands beyond the window are rejected as
 *       {@code WINDOW_EXCEEDED}.
 *   <li>The number of sessions and the bytes of replies are limited. If a limit is exceeded, the least recently used
 *       session is evicted. Later commands of that session are rejected as {@code SESSION_UNKNOWN}. The client then
 *       cannot know whether its unanswered commands were applied.
 * </ul>
 *
 * <p>All replicas must make the same decisions, otherwise some would apply a command that others reject. So each decision depends only on
 * the log. The limits are in the entry that opens a session. "Recently used" refers to the position in the log, not to a clock.
 *
 * <p>The leader slows clients down before their replies reach the limit ({@link io.balsa.apply.ReplyRoom}). Each member also bounds the memory
 * that they take ({@link io.balsa.apply.ReplyPages}).
 *
 * <p>Responses are part of the replicated state. So all nodes must use the same maximum length for them. This limit is stored in the log,
 * like the other limits. A response may be too long for the buffers of one node. That node still stores the response, but answers
 * {@code RESPONSE_TOO_LARGE}.
 *
 * <p>The time at which the limit in the log takes effect depends on the release that created the log:
 *
 * <ul>
 *   <li>If the first entry of the log has an origin, the log was created by a release after the first. The
 *       limit then applies from that entry on.
 *   <li>In an older log, the limit takes effect with the next session that is opened.
 *       Until then, {@code max.response.bytes} must be the same on all nodes and must not change.
 * </ul>
 *
 * <h2>Versions of commands</h2>
 *
 * <p>During a rolling upgrade, old and new builds of a state machine apply the same log. A command that only the new build knows would make
 * their states differ. So each state machine declares the newest command version that it can apply ({@code StateMachine.commandVersion}). A
 * log entry sets the active version:
 *
 * <pre>
 *   log    ... | command | command | VERSION 1 | command | ...
 *                 as version 0                    as version 1, on every node
 * </pre>
 *
 * <p>The leader appends that entry as soon as all members can apply the version ({@code io.balsa.node.replica.requests.CommandVersions}). The state machine
 * reads the version from each command and does not store it. Snapshots contain the active version.
 *
 * <p>The active version may be too new for a node, for example after the node was downgraded. The node then stops at the version entry or
 * at the snapshot, and reports the reason. A node of the first release also stops at the version entry, because it does not know this type
 * of entry. It also rejects a snapshot that contains a command version.
 *
 * <h2>Time and timers</h2>
 *
 * <p>A {@link io.balsa.statemachine.TimedStateMachine} gets the time from the log, so the time is the same on all nodes:
 *
 * <pre>
 *   log    ... | TIME 12:00:00.000 | command | command | TIME 12:00:00.003 | command | ...
 *                                                         timers until .003 expire here, on every node
 * </pre>
 *
 * <p>The leader appends a time entry before it appends commands, but at most once per duty cycle and at most once per
 * millisecond. It also appends a time entry when a timer is due ({@code io.balsa.node.replica.requests.LeaderClock}). An entry with an
 * earlier time than the current one has no effect. The node processes expired timers one by one, like commands. So it
 * still handles messages from other members while many timers expire.
 *
 * <p>A snapshot stores the clock and the timers in front of the sessions. Without a {@code TimedStateMachine}, the log
 * and the snapshots contain no time and no timers.
 *
 * <h2>Sessions</h2>
 *
 * <p>A {@link io.balsa.statemachine.SessionStateMachine} learns which sessions open and end. A session ends because its
 * client closes it, or because it is evicted. Both causes depend only on the log, so the state machine may change its
 * state when it is notified. If the state machine is also a {@code TimedStateMachine}, the leader appends a time entry
 * before entries that open or close sessions.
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
 *     | the same request, after 10            |  releases 8, 9 and 10
 *     |======================================>|
 *     |                      Reply: 11 and 12 |
 *     |<======================================|
 *     |                             Reply: 13 |
 *     |<======================================|  and so on, up to a window
 * }</pre>
 *
 * <p>The first request of a connection waits like a linearizable query. After this wait, even a new leader knows the session. It also knows
 * every event that the client has already received. {@link io.balsa.apply.EventRoom} bounds what the replicas keep.
 *
 * <p>A snapshot stores the events in front of the sessions. A snapshot without events has the format of the first release.
 *
 * <h2>Linearizable reads (section 6.4)</h2>
 *
 * <p>A query is not written to the log. The leader remembers its commit index and asks a majority to confirm that it is
 * still the leader. It then waits until it has applied the log up to this index. So the query sees all commands that
 * were acknowledged before the query arrived.
 *
 * <p>A follower gets this confirmed index from its leader. It then waits until it has applied its own log up to this
 * index. For each query, the consensus core either reports the index that must be applied first, or rejects the query.
 * {@code ReadQueue} holds the query until it is rejected or that index is applied. Each query gets exactly one
 * response, which may be {@code NOT_LEADER}.
 *
 * <p>A query with a {@link io.balsa.client.ReadMode} other than the default does not wait in the queue if the current state is fresh enough
 * for it.
 *
 * <h2>Snapshots (Raft paper, section 7)</h2>
 *
 * <pre>
 *   apply thread      beginSnapshot: sessions copied, StateMachine.beginSnapshot                 awaitRestore: applies nothing
 *                            |  AppliedSnapshot                                                        |
 *                            v                                                                         v
 *   snapshot thread   write: one piece at a time ---------> SnapshotWriter ... SnapshotStore ... SnapshotReader ---> restore
 * </pre>
 *
 * <p>A snapshot contains the sessions and the state at the same index, so commands are still applied exactly once after the snapshot is
 * loaded. The apply thread only copies the sessions and waits until the state machine has created a view of its state. It then continues to
 * apply commands while the view is written. If loading a snapshot fails half-way, the node applies no further entries.
 *
 * <h2>Back-pressure</h2>
 *
 * <p>An entry is applied once, but the ring for responses may have no space for its reply. The reply then waits. Until it is sent, the node
 * applies no entry and executes no query. The gateway always empties the ring, even if clients are slow, so the wait ends.
 */
@NullMarked
package io.balsa.apply;

import org.jspecify.annotations.NullMarked;
