/**
 * Builds a node from its parts and runs them in a loop, the duty cycle.
 *
 * <p>{@link io.balsa.node.RaftNode} builds a node from its {@link io.balsa.node.NodeConfig} and a state machine. {@code ConsensusAgent}
 * contains the duty cycle. Each cycle reads the inputs from peers, clients, the disk and the clock, and then drains the consensus core
 * once. {@code OutputRouter} passes each output to the part that executes it.
 *
 * <p>A node accesses disk, clock, random numbers, peers and clients only through its {@link io.balsa.node.Environment}. By default, this is
 * the environment of the machine. {@code AdminRequests} handles operator requests to change the members or the leader.
 *
 * <h2>Threads</h2>
 *
 * <p>By default, one thread does everything except disk work. If there is no work, it waits in a selector. On a machine without free cores,
 * this is faster than one thread per part. Each switch between threads needs a wake-up by the kernel, which costs as much as all other work
 * for a batch. A thread that spins would take its core from the others. Requests that arrive during a cycle are processed together in the
 * next one.
 *
 * <pre>{@code
 *   clients --> ClientGateway --> IngressRing --> ClientRequests --> Raft, LogStore
 *                     ^                                               |
 *                     |                                               v  drain
 *                 EgressRing <-- ApplyAgent <--------------------- OutputRouter --> Transport --> peers
 *                                                                     |
 *                                                                     v
 *                                                       LogSyncAgent (own threads) --> Raft.onPersisted
 * }</pre>
 *
 * <p>One thread syncs the log. With a second one ({@code sync.threads}), the next sync can start while the kernel is still waking the threads
 * that waited for the previous one. The package {@code io.balsa.log} explains the effect. If nodes share a disk, this does not
 * increase their throughput, and the additional syncs delay single commands.
 *
 * <h2>Leadership</h2>
 *
 * <p>A {@link io.balsa.node.LeadershipListener} is notified when its node becomes leader. It is also notified when the node may lose
 * leadership, before another node can be elected. For this, {@code LeadershipNotice} asks the core whether this leader has a lease. All
 * voters respect leases, except voters that run the first release. While such a member is connected, there is no lease. A leader renews its
 * lease only if it has listeners or gets queries with {@link io.balsa.client.ReadMode#LEASE}, because this needs messages.
 *
 * <h2>Snapshots</h2>
 *
 * <p>{@code io.balsa.node.snapshot} takes, transfers and installs snapshots. If the node is elected while it loads one, it accepts no commands
 * and transfers leadership to another node as soon as possible ({@code ImpairedLeader}).
 *
 * <p>A snapshot is also a backup, and {@link io.balsa.node.NodeRestore} creates the nodes of a new cluster from it. With an {@code archive.dir},
 * {@code NodeArchive} keeps a copy of the log. {@code io.balsa.backup} creates backups from such an archive, or from data directories.
 *
 * <h2>Full disk</h2>
 *
 * <p>The log can be compacted only after a new snapshot. So a node takes a snapshot while the disk still has space for one, and its log
 * leaves this space free ({@code SnapshotSpace}).
 *
 * <p>The node allocates disk space before it needs it. While a leader has no space for the next log segment, it rejects writes but still
 * answers queries. It also asks another node, which may have space, to become leader. A follower without space ignores appends, and the
 * leader sends them again later. Both continue automatically when there is space. The follower rejects reads that need the missing entries,
 * and clients then ask another node ({@code StrandedReads}).
 *
 * <p>If a majority has no space, a leader with space cannot commit its writes. After some time ({@code StuckCommits}), it transfers
 * leadership to a node whose whole log a majority has stored. If there is no such node, the leader keeps its role and rejects writes. With
 * an even number of voters, this can happen even if all nodes run. If they then restart, the leader cannot confirm queries until there is
 * space. After some seconds, the nodes reject all queries except local ones ({@code StrandedReads}).
 *
 * <h2>Addresses</h2>
 *
 * <p>The log decides which ids are members, and each node decides its own address. A node <em>announces</em> its address, because the
 * settings of the others may not contain it. The members pass on all announcements to each other ({@code AddressExchange}), keep the newest
 * one of each node ({@code AddressBook}), and store them ({@code AddressFile}). A node without a connection <em>introduces</em> itself: it
 * sends its announcement over a short connection of its own. {@code Newcomers} gives a new node its id.
 *
 * <h2>Witnesses</h2>
 *
 * <p>A witness is a node like any other, with a log that contains no commands and a state machine that has no state:
 *
 * <ul>
 *   <li>It reports its kind with the first message on each connection. {@code WitnessEntries} in {@code io.balsa.network} then removes the payloads.
 *   <li>It runs a {@link io.balsa.apply.WitnessMachine}, and {@code ClientRequests} rejects all reads.
 *   <li>Its snapshots have only a head. It takes them as usual, and {@code SnapshotTransfer} requests only the head of an offered one.
 *   <li>Its directory, its snapshots and its entries are each marked, so that no full node or tool mistakes them for real data.
 *   <li>{@code WitnessRule} checks its settings, and the membership changes that concern witnesses.
 * </ul>
 *
 * <h2>Lost entries</h2>
 *
 * <p>A node may lose entries that it had acknowledged: its log was repaired, or its disk was emptied or replaced by an older state. The core
 * then restricts it until it has caught up. {@code LostEntries} in {@code io.balsa.consensus} contains the rules, and
 * {@code docs/guarantees.md} lists the losses that are not noticed. The node has these tasks:
 *
 * <ul>
 *   <li>{@code NodeRecovery} stores a mark in the data directory, so that the restriction survives a restart. After a repair, the mark is
 *       already there.
 *   <li>{@code PeerIndexes} stores the highest log index that each other member has reported. {@code PeerReports} sends this index back to
 *       the member on each new connection, before any vote request.
 *   <li>{@code FirstElection} gives the other members time to connect before a node without data starts an election. In a cluster that grew,
 *       nodes with emptied disks can be a majority of the first members.
 * </ul>
 *
 * <h2>Two logs of one cluster</h2>
 *
 * <p>If the data directories of a majority are emptied, these nodes start a new log under their old names, while another node still has the
 * old log. The first entry of each log contains a random number, its {@link io.balsa.log.LogOrigin}, which identifies the log. Nodes with
 * different origins do not communicate, and report this once in the event log. {@link io.balsa.network.PeerOrigins} contains the rules. An
 * operator must decide which data to keep. The following cases are not detected:
 *
 * <ul>
 *   <li>A majority is replaced by old copies while no other member can be reached. These copies have the right origin, so everything
 *       acknowledged after the copies were made is lost without a message.
 *   <li>A node has only the first part of the log, and has never heard from the emptied nodes. They can elect it, like an old copy.
 *   <li>A node uses an older version of the peer protocol. While such nodes run, nodes with different logs may follow the same leader, and
 *       their data may then differ.
 *   <li>A log has no origin, for example after the upgrade of an old cluster. The next leader that supports origins adds one. If the first
 *       entries are already deleted, or disks are full, this happens only when all members are connected, run such a release and have disk
 *       space.
 *   <li>A client learns the origin only when it connects to a leader. If the log had no origin at any of those times, the client keeps its
 *       session after all nodes were emptied. If a new leader replaces the first origin that it has learned, the client opens a new
 *       session.
 *   <li>A node does not know yet that the first entry of its log is committed. Another log may replace it, as Raft replaces any entry that
 *       is not known to be committed.
 * </ul>
 *
 * <h2>Replicas that differ</h2>
 *
 * <p>A state machine that is not deterministic makes replicas differ, and Raft cannot notice this. So all nodes compute a
 * hash of their state at the same indexes ({@link io.balsa.apply.StateHashes}), and send it to each other.
 * {@code StateComparison} reports the last index at which two replicas were equal, and the first at which they differed.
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
 * <p>All commands of a batch have the same times, because the times are those of the duty cycle. The waiting time in the ingress ring is
 * measured only from the previous cycle on. So it is too short if the core accepted no requests for several cycles.
 *
 * <p>Recording costs very little: mostly the clock reads, which all commands of a batch share.
 *
 * <h2>Monitoring</h2>
 *
 * <p>{@code NodeMetrics} lists all metrics of a node. They are read on other threads, which never delay the node. With
 * {@link io.balsa.node.NodeSetting#MONITORING_PORT}, the node offers them on an HTTP port, together with health checks ({@code NodePages}).
 * {@code ProgressTimes} always measures how long entries wait. {@code StateAge} shows how far the node is behind.
 * {@code FlightEvents} writes elections, stalls and snapshots to the JDK's Flight Recorder.
 *
 * <h2>Failure</h2>
 *
 * <p>Any exception of an agent stops the node, and {@link io.balsa.node.FatalErrorPolicy} is called. The node never repeats a failed write
 * or sync of the log or the hard state. A failed snapshot does not stop it, and is tried again later.
 */
@NullMarked
package io.balsa.node;

import org.jspecify.annotations.NullMarked;
