/**
 * Builds a node from its parts and runs them in a loop, the duty cycle.
 *
 * <p>{@link io.balsa.node.RaftNode} builds a node from its {@link io.balsa.node.NodeConfig} and a state machine. {@code DutyCycle}
 * contains the duty cycle. Each cycle reads the inputs from peers, clients, the disk and the clock, and then reads (<em>drains</em>) the
 * outputs of the consensus core once. {@code OutputRouter} passes each output to the part that executes it.
 *
 * <p>A node accesses disk, clock, random numbers, peers and clients only through its {@link io.balsa.node.Environment}. By default, it uses
 * the real disk, clock and network of the machine. {@code AdminRequests} handles operator requests to change the members or the leader.
 *
 * <h2>Threads</h2>
 *
 * <p>By default, one thread does everything except disk work. If there is no work, this thread waits in a selector. On a machine without
 * free cores, this is faster than one thread per part. Each switch between threads needs a wake-up by the kernel. One wake-up costs as much
 * as all other work for a batch of requests. Spinning avoids the wake-up, but takes a core away from the other threads. Requests that
 * arrive during a cycle are processed together in the next one.
 *
 * <pre>{@code
 *   clients --> ClientGateway --> IngressRing --> ClientRequests --> Raft, LogStore
 *                     ^                                               |
 *                     |                                               v  drain
 *                 EgressRing <-- ApplyAgent <--------------------- OutputRouter --> Transport --> peers
 *                                                                     |
 *                                                                     v
 *                                                       LogSyncAgent (own thread) --> Raft.onPersisted
 * }</pre>
 *
 * <h2>Leadership</h2>
 *
 * <p>A {@link io.balsa.node.LeadershipListener} is notified when its node becomes leader. The listener is also notified when the node may
 * lose leadership. This notification comes before another node can be elected. To ensure this, {@code LeadershipNotice} asks the core
 * whether this leader has a lease. To renew a lease, the leader must send messages. So a leader renews it only if there are listeners,
 * or queries with {@link io.balsa.client.ReadMode#LEASE}.
 *
 * <h2>Snapshots</h2>
 *
 * <p>{@code io.balsa.node.snapshot} takes, transfers and installs snapshots. A node may be elected while it loads a snapshot. It then
 * accepts no commands, and transfers leadership to another node as soon as possible ({@code ImpairedLeader}).
 *
 * <p>A snapshot is also a backup, and {@link io.balsa.node.NodeRestore} creates the nodes of a new cluster from it. If {@code archive.dir}
 * is set, {@code NodeArchive} keeps a copy of the log. {@code io.balsa.backup} creates backups from such an archive, or from data
 * directories.
 *
 * <h2>Full disk</h2>
 *
 * <p>The log can be compacted only after a new snapshot. So a node takes a snapshot while the disk still has space for it. New log
 * segments must not use the space that the next snapshot needs ({@code SnapshotSpace}). When the disk is full, {@code FullDisk}
 * deletes the entries and snapshots that the node does not strictly need.
 *
 * <p>The node allocates disk space before it needs it. If a leader has no space for the next log segment, it rejects writes but still
 * answers queries. It also asks another node, which may have space, to become leader. A follower without space discards new entries, and
 * the leader sends them again later. Leader and follower continue automatically when there is space. Until then, the follower rejects reads
 * that need the missing entries, and clients then ask another node ({@code StrandedReads}).
 *
 * <p>If a majority has no space, a leader with space cannot commit its writes. After some time, the leader transfers leadership to another
 * node ({@code StuckCommits}). It chooses a node that has exactly the entries that a majority stores. If there is no such node, the
 * leader keeps its role and rejects writes. With an even number of voters, there may be no such node even if all nodes run. If the nodes
 * then restart, the new leader cannot confirm queries until there is space. After some seconds, the nodes reject all queries except those
 * that ask for a local read ({@code StrandedReads}).
 *
 * <h2>Addresses</h2>
 *
 * <p>The log decides which ids are members, and each node decides its own address. A node <em>announces</em> its address, because the
 * settings of the others may not contain it. The members forward all announcements to each other ({@code AddressExchange}). They keep the
 * newest announcement of each node ({@code AddressBook}), and store it on disk ({@code AddressFile}). A node <em>introduces</em> itself to
 * each peer that is not connected: it connects briefly, only to send its announcement. {@code Newcomers} gives a new node its id.
 *
 * <h2>Witnesses</h2>
 *
 * <p>A witness is a node that votes but stores no data. Its log contains no commands, and its state machine has no state:
 *
 * <ul>
 *   <li>In the first message on each connection, it reports that it is a witness. {@code WitnessEntries} in {@code io.balsa.network} then
 *       removes the payloads from the entries that are sent to the witness.
 *   <li>The witness runs a {@link io.balsa.apply.WitnessMachine}, and {@code ReadRequests} rejects all reads.
 *   <li>Its snapshots contain only the head, which describes the snapshot. The witness takes snapshots as usual. If the leader offers a
 *       snapshot, {@code SnapshotTransfer} requests only the head.
 *   <li>Its directory, its snapshots and its entries are each marked, so that no full node or tool mistakes them for real data.
 *   <li>{@code WitnessRule} checks its settings, and the membership changes that concern witnesses.
 * </ul>
 *
 * <h2>Lost entries</h2>
 *
 * <p>A node may lose entries that it had acknowledged: its log was repaired, or its disk was emptied or restored from an old copy. The
 * core then restricts the node until it has caught up. For example, the node does not vote. {@code LostEntries} in
 * {@code io.balsa.consensus} contains the rules, and {@code docs/internals/lost-entries.md} lists the losses that are
 * not noticed. The node has these tasks:
 *
 * <ul>
 *   <li>{@code NodeRecovery} records the loss in the data directory, so that the restriction survives a restart. A repair of the log writes
 *       this record, too.
 *   <li>{@code PeerIndexes} stores the highest committed index that each other member has reported. {@code PeerReports} sends this index back to
 *       the member on each new connection, before any vote request.
 *   <li>{@code NodeFounding} lets a node without data start a new log only when all first members are empty, too. {@code LaterMembers}
 *       gives the members that were added later the time to connect before that.
 * </ul>
 *
 * <h2>Two logs of one cluster</h2>
 *
 * <p>If the data directories of a majority are emptied, these nodes start a new log, with the same cluster id and node ids. Another node
 * may still have the old log. So the first entry of each log contains a random number that identifies the log: its <em>origin</em>
 * ({@link io.balsa.log.directory.LogOrigin}). Nodes with different origins do not communicate, and report this once in the event log.
 * {@link io.balsa.consensus.Origins} contains the rules. An operator must decide which data to keep. The following cases are not
 * detected:
 *
 * <ul>
 *   <li>The data directories of a majority are replaced by old copies while no other member can be reached. These copies have the right
 *       origin. So all writes that were acknowledged after the copies were made are lost, without a warning.
 *   <li>A node has only the first part of the log, and has never heard from the emptied nodes. The emptied nodes can elect this node. The
 *       result is the same as with an old copy.
 *   <li>A log has no origin, for example after the upgrade of an old cluster. The next leader adds an origin. If the
 *       first entries are already deleted, or if disks are full, the leader adds the origin later. It waits until all members are
 *       connected, support origins and have disk space.
 *   <li>A client learns the origin only when it connects to a leader. If the log had no origin at that time, the client has learned none.
 *       The client then keeps its session even after all nodes were emptied. If a client has learned an origin and a new leader reports a
 *       different one, the client opens a new session.
 *   <li>A node does not know yet that the first entry of its log is committed. Another log may then replace this node's log, because Raft
 *       may replace any entry that is not known to be committed.
 * </ul>
 *
 * <h2>Replicas that differ</h2>
 *
 * <p>A state machine that is not deterministic makes replicas differ, and Raft cannot notice this. So all nodes compute hashes of their
 * state at the same log indexes ({@link io.balsa.apply.StateHashes}), and exchange these hashes.
 * {@code StateComparison} reports the last index at which two replicas were equal, and the first at which they differed.
 * {@code Quarantine} takes a replica out of service if it differs from the majority.
 *
 * <h2>Stage times</h2>
 *
 * <p>If {@code stages.capacity} is set, a leader records the times at which commands reach each {@link io.balsa.node.CommandStage}
 * ({@code StageRecorder}). The snapshot thread writes them to a file in the data directory, which {@link io.balsa.node.StageFile} reads:
 *
 * <pre>
 *   RECEIVED --> APPENDED --> SENT --> COMMITTED --> APPLIED --> ANSWERED
 *                       |
 *                       `-> DURABLE      on the leader's own disk, in parallel
 * </pre>
 *
 * <p>All commands of a batch have the same times, because the times are those of the duty cycle. The time of {@code RECEIVED} is the start
 * of the cycle that takes the request from the ingress ring. So the measured time is too short if the request had to wait in the ring for
 * several cycles.
 *
 * <p>Recording these times costs very little. Most of the cost is reading the clock, which happens once per stage for a whole batch.
 *
 * <h2>Monitoring</h2>
 *
 * <p>{@code SoleMetrics} and {@code NodeMetrics} list the metrics of a node. Other threads read the metrics, and never delay the node. With
 * {@link io.balsa.node.NodeSetting#MONITORING_PORT}, the node offers them on an HTTP port, together with health checks ({@code NodePages}).
 * {@code ProgressTimes} measures how long entries wait to be committed and applied. {@code StateAge} measures how old the node's state is.
 * {@code FlightEvents} writes elections, stalls and snapshots to the JDK's Flight Recorder.
 *
 * <h2>Failure</h2>
 *
 * <p>Any exception of an agent stops the node, and {@link io.balsa.node.FatalErrorPolicy} is called. The node never repeats a failed write
 * or sync of the log or the hard state. If a snapshot fails, the node continues and tries again later.
 */
@NullMarked
package io.balsa.node;

import org.jspecify.annotations.NullMarked;
