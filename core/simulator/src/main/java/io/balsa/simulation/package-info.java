/**
 * Tests complete nodes under faults, in simulated time. The seed determines the whole run.
 *
 * <p>The nodes ({@link io.balsa.node.RaftNode}) and the clients ({@link io.balsa.client.PipelinedClient}) are real. Only their environment
 * is simulated: the transport between nodes, the sockets between clients and nodes, disks and clocks.
 *
 * <p>This package has time, randomness and violations. Each subpackage uses only those before it: {@code service}, {@code settings},
 * {@code fault}, {@code tcp}, {@code network}, {@code safety}, {@code cluster}, {@code liveness}, {@code groups}, {@code scale}, {@code story},
 * {@code trace}, {@code run}, {@code process}, {@code command}.
 *
 * <pre>
 *   the environment
 *   SimScheduler         simulated time: events in order; idle time costs nothing
 *   SimNetwork           between nodes: delayed, lost, repeated and reordered messages, cuts in one or both directions, broken connections
 *   SimTcp               between clients and nodes: sockets like those of the JDK, which may be slow, small, cut, rejected or reset
 *   SimMachine           a disk that loses data and fails, a clock that drifts, and the current SimProcess
 *   SyncThread           syncs a node's log, which takes time, while the node continues
 *   SimLoad              the load on the cluster and the limits for it: queues, uncommitted entries, a state of many chunks
 *   SizeLimits           limits for commands, responses, segments and messages, which change with each start of a node
 *   MachineBuilds        the versions of commands that each node's state machine supports, from one upgrade to the next
 *
 *   the clients
 *   SimClient            writes, swaps and reads a few registers, and records the results
 *   SimCaller            a thread that uses BalsaClient: gives up, reuses its array, and closes the client from a callback
 *   SimGuest             violates the protocol: reads nothing, or sends an incomplete or too long frame
 *   SimOperator          requests snapshots
 *   OperatorRequests     requests membership changes and leadership transfers, and checks the results
 *   AddressOperator      lets nodes join and move; AddressSettings has the addresses in the settings of each node
 *
 *   the faults
 *   FaultPlan            how often each fault happens; the faults are drawn before the run starts
 *   Moments              sensitive moments that some faults wait for: a vote, a cut log, a new leader
 *   LastingFaults        ends faults after their duration, or when the calm starts
 *   DiskTrouble          failing writes and syncs, for each kind of file and for directories
 *   MachineDamage        the damage of a disk, and the reaction of the node's operator
 *   UnreadDamage         damage in older snapshots, which a start does not read completely
 *   Losses               which nodes may lose acknowledged data: a minority, and others only after these have recovered
 *   Replacement          replaces a node with a lost disk: removes it, empties it, adds it again
 *   Ending               why a node ended by itself, and whether this is allowed
 *   Effects              counts the effects of faults, because a fault without an effect proves nothing
 *
 *   the checks
 *   NodeWatch            inspects a node after each step; PromiseReader extracts the promises in messages
 *   Checkers             one class for each property; the first violation ends the run
 *   MajorityAloneChecker in plan minority: some nodes are unreachable, and the others must work and keep their leader
 *   QuorumAloneChecker   in a third of the runs, after the faults: some nodes stay broken, and a quorum must work without them
 *   FullDisksChecker     in plan full, after the faults: some disks stay full, and the cluster rejects writes but continues otherwise
 *   RejectedSnapshotChecker  in a fifth of these runs instead: a node cannot install any snapshot, and the others do not keep their logs for it
 *   ActingLeaderChecker  in plan listeners: at most one node is told that it is leader
 *   ComparisonChecker    in plan typed: a replica that differs is quarantined, and a majority stays in service
 *   AddressChecker       in plan move: all members know the current addresses, even after a power cut
 *   LivenessChecker      in the calm: all nodes must work and agree within a time limit, also with a new client
 *   NothingWrongChecker  in the calm: no election, lost connection or unknown result without a cause
 *   CalmOperator         in the calm: an operator can change the leader and the members
 *   RestartChecker       at the end: the nodes are stopped and inspected, and must agree again with other settings
 * </pre>
 *
 * <p>Each agent of a node runs in its own {@code AgentInvoker} of Agrona, when {@link io.balsa.simulation.cluster.SimProcess} calls it. So the duty
 * cycle can continue during a sync or a snapshot, and a crash can happen in between.
 *
 * <h2>Plans</h2>
 *
 * <ul>
 *   <li>Most plans have one theme. Plan {@code any} mixes parts of all plans, to find bugs that need several kinds of faults.
 *   <li>In plan {@code calm}, there are no faults, so there must also be no election. In some of its runs, commands and queries are slow.
 *   <li>In plan {@code callers}, the writing clients are threads that use {@link io.balsa.client.BalsaClient}. They often give up, so there
 *       are no swaps: the history could not be checked. Some of them live in the process of a node.
 *   <li>Plan {@code log} tests the log of one node without a cluster. {@link io.balsa.simulation.run.LogRun} ends its process, cuts its power
 *       and damages its files hundreds of times per second. {@link io.balsa.simulation.run.LogModel} knows which entries the log must have.
 *   <li>In plan {@code listeners}, the nodes have leadership listeners and use leases. All have the same election timeout.
 *   <li>In plan {@code idle}, the clients are mostly silent, and the nodes sleep through ticks. In all other plans, each tick wakes a node.
 *   <li>In plan {@code preferred}, the nodes have priorities as leaders. In some runs, their lists differ.
 *   <li>In plan {@code typed}, the state machine is a {@link io.balsa.typed.TypedStateMachine}, and the nodes often compare their states.
 *   <li>In plan {@code join}, only some of the nodes form the first cluster, and the others are added. Some first members lose their disk, and
 *       start before the others.
 *   <li>In plan {@code move}, nodes join and move without new settings for the others: also with an empty disk, all at once, and while
 *       others are down. All its runs use the real transport. Plan {@code any} does not include it.
 *   <li>Plan {@code upgrade} mixes builds of the state machine. All nodes start with the first one, restart one after another
 *       with a newer one, and some return to the first. If the state machines use timers and events, these begin with the upgrade.
 *   <li>In plan {@code witness}, almost half of the nodes are witnesses, and only these may lose their disks. Plan {@code any} does not
 *       include it.
 *   <li>The plans {@code groups}, {@code rest}, {@code splits}, {@code salvage}, {@code reshape} and {@code reuse} run many groups on {@link io.balsa.node.RaftHost}s; see
 *       {@link io.balsa.simulation.groups}. Plan {@code any} does not include them, and their runs have no page.
 *   <li>In plan {@code failover}, leaders are killed, and firewalls reset and refuse the connections of running ones. Plan {@code firewall}
 *       adds leases, and plan {@code outage} runs hosts. All three use the real transport. Plan {@code any} does not include them.
 *   <li>In plan {@code beyond}, majorities lose their disks, and the clients continue with the next cluster.
 *   <li>In plan {@code slow}, the links have 1 to 10 Mbit/s, commands are long, and snapshots have megabytes. Some runs have long distances, or
 *       a small disk. {@link io.balsa.simulation.run.SlowLinkRun} checks that the leader stays, and that little is sent twice.
 *   <li>Plan {@code stories} follows scripts, for orders of events that random faults hardly ever produce: a term with two leaders, a
 *       snapshot of a later leader, one of two voters with an empty disk, stalled TLS handshakes. {@link io.balsa.simulation.story.StoryRun} lists
 *       them. It always has five nodes. In {@link io.balsa.simulation.story.ClientStories}, real clients meet late copies, other limits and
 *       mistakes of their callers. In {@link io.balsa.simulation.story.MessageStories}, one message of a member is wrong or late. In
 *       {@link io.balsa.simulation.story.PortStories}, a node is short of file descriptors, time or memory.
 *       In {@link io.balsa.simulation.story.DiskStories}, a majority exchanges its disks or gets old copies.
 *       In {@link io.balsa.simulation.story.FullDiskStories}, a node with a full disk cuts its log or wins elections.
 *       In {@link io.balsa.simulation.story.OperatorStories}, an operator mistypes settings, repeats a backup, or repairs a log.
 *   <li>In all plans, every second client reads from any node. In three of ten runs, the state machines also use timers
 *       ({@link io.balsa.simulation.service.AlarmMachine}) and know the sessions ({@link io.balsa.simulation.service.SessionMachine}).
 * </ul>
 *
 * <p>The module {@code bench/faults} uses the same checkers for real processes. {@link io.balsa.simulation.safety.HistoryFile} writes their
 * history for other checkers, such as Knossos and Porcupine.
 *
 * <p>{@link io.balsa.simulation.run.ServiceRun} is for the module {@code testkit}: the nodes also have the state machine of a service.
 *
 * <h2>Failures</h2>
 *
 * <p>Faults are drawn first, and each purpose has its own {@link io.balsa.simulation.SimRandom}. So removing a fault does not change the
 * other faults, and {@link io.balsa.simulation.run.Shrinker} finds the few that matter. {@link io.balsa.simulation.command.MutantHunt} plants bugs that
 * the simulator must find. Their patches are in {@code src/test/mutations/nodes}, and each names the plan that finds it.
 *
 * <p>{@link io.balsa.simulation.RunTrace} gets all events of a run. {@link io.balsa.simulation.trace.SpaceTimePage} shows them as a page, and
 * {@link io.balsa.simulation.command.ShowCases} uses it to explain Raft. {@link io.balsa.simulation.trace.TlaTrace} writes them for a specification.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>A transport that loses a message also loses the connection, sooner or later. The simulated network keeps this promise. Without it,
 *       a follower could wait forever after the offer of a snapshot was lost.
 *   <li>Three cases are very unlikely: a leader uses its lease after it asked another node to take over; the core gets the result of a sync
 *       after the log was cut and written again, which only matters if the node crashes during the next sync; and a node that lost its disk
 *       first hears a former leader. {@code io.balsa.consensus.explorer} covers all three, and finds the bugs planted there in {@code .ci/full}
 *       ({@code lease-kept-on-transfer}, {@code ack-by-index}, {@code former-leader-obeyed}).
 *   <li>Computing takes no simulated time. So a run finds a needless computation only if it also changes a result.
 *   <li>The simulated disk reads a file completely or not at all. {@code FileDiskTest} tests incomplete reads.
 *   <li>The time of day drifts, but is never set. Nodes use it for the clock of the cluster, and {@code SlewedClockTest} sets it there. They
 *       also use it for the number of a connection in {@code TcpTransport}, which is not simulated. {@code WallClockTest} tests this.
 *   <li>A node never returns with its old id and less data unless all other nodes remember that it had more. They learn its last index once
 *       per election timeout, so a younger copy of its disk may look current ({@link io.balsa.simulation.fault.FaultKind#OLD_COPY}). Such a node
 *       must be replaced, as in plan {@code loss}.
 *   <li>The simulator flips no bits in the last entries shortly before a power cut: {@link io.balsa.log} explains why this looks like a
 *       torn write.
 *   <li>No node gets back an old vote or an old mark while the rest of its disk is new, because no other node knows these.
 * </ul>
 *
 * <p>One bug is not planted, because it does no harm: accepting a membership change before the first commit of the term. In systems where a
 * change takes effect when it is appended, two leaders could commit changes of the same membership through majorities without a common
 * node. In Balsa, a change takes effect when it is applied, and a leader accepts none while its log has an unapplied one. Because of leader
 * completeness, its change starts from the last committed membership. The change needs a majority of that membership. A rival that
 * committed another change from there also needed such a majority. At least one node is in both; it has moved to the rival's term and
 * rejects the older leader. The rule remains, because it costs nothing and does not depend on this argument.
 */
@NullMarked
package io.balsa.simulation;

import org.jspecify.annotations.NullMarked;
