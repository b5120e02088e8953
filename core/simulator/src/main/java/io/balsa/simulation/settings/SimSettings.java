package io.balsa.simulation.settings;

import io.balsa.client.ReadMode;
import io.balsa.codec.EntryFrame;
import io.balsa.network.ProtocolVersions;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ThreadingMode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.service.Mishap;
import io.balsa.simulation.service.ServiceMachines;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The settings for the nodes of a run. The sizes are small, so that everything that happens in a large log also happens in a short run. */
public final class SimSettings {
    public static final long CLUSTER_ID = 42;
    /** Prefix of the nodes' directories, followed by the id of the node. */
    public static final String DIRECTORIES = "/data/node-";

    /** First part of the addresses of their machines. */
    private static final String NODES = "10.0.0.";

    private static final int FIRST_PEER_PORT = 7_000;
    private static final int FIRST_CLIENT_PORT = 8_000;

    /** Number of snapshots that a node keeps. */
    public static final int SNAPSHOTS_RETAINED = 2;

    private static final int MAPPED_SEGMENTS = 4;

    private static final double LONGEST_TRANSFER_NS = 2e9;
    /** Factor for a disk that was slow or full for seconds. */
    private static final double SLOWEST_TRANSFER_NS = 20e9;

    /** Longest time that a node waits for the next part of a snapshot, with a slow clock. Then it asks another node. */
    private static final double ANSWER_NS = 2.5e9;

    private static final int TAIL_ENTRIES = 100;
    /** Room for the snapshots that a node keeps, for the next snapshot, and for one more to allow for growth. */
    private static final long SMALL_DISK_SNAPSHOTS = SNAPSHOTS_RETAINED + 2;

    private static final long SMALL_DISK_SEGMENTS = 8;
    /** Size of the shortest command on disk. */
    private static final int LEAST_ENTRY_BYTES = 80;
    /** Fraction of the runs whose state machines use the clock of the cluster. */
    private static final double ALARMS = 0.3;
    /** Maximum number of entries per command in these runs: the command, its time, and the time at which its timer expires. */
    private static final int TIMED_ENTRIES = 3;
    /** Fraction of the runs without faults whose state machines are slow. */
    private static final double SLOW = 0.4;

    private static final long MOST_COMMAND_NS = 1_000_000;
    private static final long MOST_QUERY_NS = 100_000_000;
    /** In some runs, clients evict each other's sessions. */
    private static final double CROWDED = 0.05;

    private static final int FEW_SESSIONS = 2;
    /** In some runs, leaders wait for their disks longer than any election takes. */
    private static final double PATIENT = 0.3;
    /** Longer than any sync, because a single node has no other node that could take over. */
    private static final int LONG_STALL_MS = 10_000;

    private static final int MOST_CLIENTS = 6;
    private static final int LEAST_ELECTION_TICKS = 15;

    /** Highest age of the state for some reads, by the clock of the node. */
    private static final long MOST_AGE_MS = 50;

    private static final ReadMode AGED = ReadMode.localWithin(Duration.ofMillis(MOST_AGE_MS));
    private static final ReadMode[] READ_MODES = {
        ReadMode.LEASE, ReadMode.LINEARIZABLE, ReadMode.LEASE, AGED, ReadMode.LEASE
    };

    /**
     * Clients seldom use their connection for local queries. They send no pings on it as long as the node reports a new leader again and again.
     */
    private static final int RARE_QUERIES_MS = 10_000;

    private final int nodeCount;
    private final Member[] members;

    private final MachineBuilds builds;

    /** Whether leaders stay in office however slow their disks are, as with the default setting. */
    private final boolean bearsSlowSyncs;

    /** Whether snapshots could not be written for seconds, so that logs grew. */
    private boolean isHeldUp;

    private int lostSources;

    private boolean hasListeners;
    private boolean hasSleep;
    private boolean hasStateOnDisk;
    private boolean hasApplyThreads;
    private boolean hasReadModes;
    private boolean hasExceptions;
    private @Nullable Priorities priorities;
    private boolean hasZones;
    private boolean sparesFollowers;
    private boolean hasWitnesses;
    private boolean hasLateAlarms;
    private boolean isTimed;
    private long commandNs;
    private long queryNs;
    private @Nullable ServiceMachines service;
    private int founders;
    private int loops = 1;
    private boolean areOthersUnknown;
    private @Nullable AddressSettings addresses;
    private boolean areLogsShort;
    private boolean areDisksSmall;

    private long snapshotEntries;
    private int maxSessions;
    private final SimLoad load;
    /** The largest segment size of any node. */
    private int segmentBytes;

    public SimSettings(final int nodeCount, final SimLoad load, final SimRandom random) {
        this.nodeCount = nodeCount;
        this.load = load;
        members = new Member[nodeCount];
        founders = nodeCount;
        builds = new MachineBuilds(nodeCount);
        for (int i = 0; i < nodeCount; i++) {
            members[i] = new Member(i + 1, hostOf(i + 1), FIRST_PEER_PORT + i, FIRST_CLIENT_PORT + i);
        }
        snapshotEntries = random.between(100, 600);
        bearsSlowSyncs = nodeCount == 1 || random.happens(PATIENT);
        maxSessions = random.happens(CROWDED) ? FEW_SESSIONS : (int) random.between(MOST_CLIENTS, 4 * MOST_CLIENTS);
    }

    /** Draws whether the state machines use the clock of the cluster. */
    public void drawAlarms(final SimRandom random) {
        isTimed = random.happens(ALARMS);
    }

    /** Returns whether the state machines use the clock and events. A service has its own machine. */
    public boolean hasAlarms() {
        return isTimed && service == null;
    }

    /** Returns the command version since which they do so. */
    public int alarmsSince() {
        return hasLateAlarms ? 1 : 0;
    }

    /**
     * Draws the time that the state machines need. Usually, they need none. If the leader also accepts only a few commands at a time, clients would
     * wait too long.
     */
    public void drawSlowness(final SimRandom random) {
        if (random.happens(SLOW) && load.mostUncommitted() == Integer.MAX_VALUE) {
            commandNs = random.between(0, MOST_COMMAND_NS);
            queryNs = random.between(0, MOST_QUERY_NS);
        }
    }

    /** Returns the time for a command in nanoseconds. It is short, because a node may apply hundreds of commands again when it starts. */
    public long commandNs() {
        return commandNs;
    }

    /** Returns the time for a query in nanoseconds. */
    public long queryNs() {
        return queryNs;
    }

    /** The nodes also run the state machine of a service. They keep few sessions, so that it learns of evicted ones. */
    public void host(final ServiceMachines machines) {
        service = machines;
        maxSessions = Math.min(maxSessions, MOST_CLIENTS);
    }

    /** Returns the state machines of the service that the nodes also run, or null. */
    public @Nullable ServiceMachines service() {
        return service;
    }

    public int nodeCount() {
        return nodeCount;
    }

    /** Returns the number of client sessions that a node keeps. */
    public int maxSessions() {
        return maxSessions;
    }

    /** The nodes keep only the last segment of their logs, so that others often need a snapshot. */
    public void keepShortLogs() {
        areLogsShort = true;
    }

    /** Snapshots follow each other so closely that they meet other rare events. */
    public void takeSnapshotsOften() {
        snapshotEntries = 5;
    }

    /** Only the space on the disks limits the logs. */
    public void useSmallDisks() {
        areDisksSmall = true;
        snapshotEntries = Integer.MAX_VALUE;
    }

    /** Returns the size of each disk. */
    public long diskBytes() {
        return areDisksSmall
                ? SMALL_DISK_SNAPSHOTS * (load.stateBytes() + load.mostReplyBytes())
                        + SMALL_DISK_SEGMENTS * segmentBytes
                : Long.MAX_VALUE;
    }

    /** Records that snapshots cannot be written for a while. */
    public void holdUpSnapshots() {
        isHeldUp = true;
    }

    /** Notes that a node stops while it sends a snapshot. */
    public void loseSource() {
        lostSources++;
    }

    /** Returns whether a leader stays in office even if each sync takes longer than an election timeout. */
    public boolean bearSlowSyncs() {
        return bearsSlowSyncs;
    }

    public SimLoad load() {
        return load;
    }

    /**
     * Returns the highest number of entries in a log. It consists of the entries since the oldest snapshot, the entries kept before it, and
     * the rest of the first segment. Each snapshot accounts for at most 1.5 intervals, plus the entries that are appended while it is
     * written. While a member receives a snapshot, the log also waits for it, even if the member does not answer. A service may start any
     * number of timers, each of which adds an entry.
     */
    public long mostLogEntries(final int nodeId) {
        if (service != null || areDisksSmall) {
            return Integer.MAX_VALUE;
        }
        final long kept = 2L * SNAPSHOTS_RETAINED * snapshotEntries;
        final double transferNs = isHeldUp ? SLOWEST_TRANSFER_NS : LONGEST_TRANSFER_NS + lostSources * ANSWER_NS;
        final int perCommand = isTimed ? TIMED_ENTRIES : 1;
        // A witness stores no payloads, so more entries fit into its segments.
        final int perSegment = isWitness(nodeId)
                ? segmentBytes / EntryFrame.alignedLength(0)
                : perCommand * segmentBytes / LEAST_ENTRY_BYTES;
        return Math.max(kept, perCommand * load.commandsIn(transferNs)) + TAIL_ENTRIES + perSegment;
    }

    /**
     * Returns the highest number of mapped bytes of a node's log. It is above the setting only while the writer, the syncs and the readers
     * need more at the same time.
     */
    public long mostMappedBytes() {
        return 2L * MAPPED_SEGMENTS * segmentBytes;
    }

    /** Changes the address of a node for settings that are created from now on. */
    public void move(final int nodeId) {
        final Member old = members[nodeId - 1];
        members[nodeId - 1] = new Member(nodeId, old.host(), old.peerPort() + nodeCount, old.clientPort() + nodeCount);
    }

    /** Starts the cluster with only this number of nodes. */
    public void foundWith(final int count) {
        founders = count;
    }

    /** From now on, nodes join and move without new settings for the others. Call this after {@link #foundWith}. */
    public void announceAddresses(final int anchorId) {
        addresses = new AddressSettings(nodeId -> members[nodeId - 1], founders, anchorId);
    }

    /** Returns the addresses in the settings of each node; null if no node announces its address. */
    public @Nullable AddressSettings addresses() {
        return addresses;
    }

    /** The other nodes are not in the settings yet, except that each knows its own address. */
    public void hideOthers() {
        areOthersUnknown = founders < nodeCount;
    }

    /** Adds the other nodes to all settings that are created from now on. */
    public void introduceOthers() {
        areOthersUnknown = false;
    }

    public boolean areOthersUnknown() {
        return areOthersUnknown;
    }

    private Member[] membersKnownTo(final int nodeId) {
        return areOthersUnknown
                ? Arrays.stream(members)
                        .filter(member -> member.nodeId() <= founders || member.nodeId() == nodeId)
                        .toArray(Member[]::new)
                : members;
    }

    /** Returns whether all nodes were members from the start. */
    public boolean haveAllFounded() {
        return founders == nodeCount;
    }

    /** The first build of the state machines uses neither the clock nor events. */
    public void delayAlarms() {
        hasLateAlarms = true;
    }

    /** In an upgrade without events, one node keeps the way back open. With events, that would let subscribers miss some. */
    private int peerVersionOf(final int nodeId) {
        return hasLateAlarms && !isTimed && service == null && nodeId == 1 ? ProtocolVersions.EVENT_RELEASES - 1 : 0;
    }

    /** Each node gets a leadership listener. This needs the same election timeout on all nodes. */
    public void addListeners() {
        hasListeners = true;
    }

    /** Idle nodes sleep through ticks, as nodes with threads do. */
    public void allowSleep() {
        hasSleep = true;
    }

    public boolean hasSleep() {
        return hasSleep;
    }

    public boolean hasListeners() {
        return hasListeners;
    }

    public void usePriorities(final Priorities lists) {
        priorities = lists;
    }

    /** Returns whether the leader may change without a fault. */
    public boolean hasPreferredLeader() {
        return priorities != null;
    }

    /** Leaders hold entries back from followers that no commit needs. */
    public void spareFollowers() {
        sparesFollowers = true;
    }

    /** State machines run beside the duty cycle, and answer some queries later. */
    public void useApplyThreads() {
        hasApplyThreads = true;
    }

    public boolean hasApplyThreads() {
        return hasApplyThreads;
    }

    /** State machines keep their own state in files, and use timers and events. */
    public void keepStateOnDisk() {
        hasStateOnDisk = true;
        isTimed = true;
    }

    public boolean hasStateOnDisk() {
        return hasStateOnDisk;
    }

    /** The settings are for hosts with many groups. */
    public void useHosts(final int loopCount) {
        loops = loopCount;
    }

    public void useZones() {
        hasZones = true;
    }

    /** Returns the zone of a node, 0 for none. Zone 1 has a majority, except with two nodes. The others are in zone 2 or 3. */
    public int zoneOf(final int nodeId) {
        return !hasZones ? 0 : nodeId <= Math.min(nodeCount / 2 + 1, nodeCount - 1) ? 1 : nodeId == 7 ? 3 : 2;
    }

    /** Makes as many of the last nodes witnesses as the rules allow. The others start the cluster. */
    public void useWitnesses() {
        hasWitnesses = true;
        founders = nodeCount / 2 + 1;
    }

    public boolean isWitness(final int nodeId) {
        return hasWitnesses && nodeId > founders;
    }

    /** Clients read in all modes. */
    public void readInAllModes() {
        hasReadModes = true;
    }

    /** Returns how a client sends its next read. */
    public ReadMode readMode(final long operationId) {
        return hasReadModes ? READ_MODES[(int) (operationId % READ_MODES.length)] : ReadMode.LINEARIZABLE;
    }

    /** Returns the maximum age of the state for a mode in simulated time. The clock of the node may be slow. */
    public static long mostAgeNs(final ReadMode mode) {
        return mode == AGED ? TimeUnit.MILLISECONDS.toNanos(MOST_AGE_MS + 1) : 0;
    }

    /** Some commands throw exceptions that the nodes compare. */
    public void throwExceptions() {
        hasExceptions = true;
    }

    /** Returns how a command fails in the state machine. */
    public Mishap mishap(final long operationId) {
        final Mishap mishap = load.mishap(operationId);
        return mishap == Mishap.THROWN && !hasExceptions ? Mishap.ABANDONED : mishap;
    }

    public MachineBuilds builds() {
        return builds;
    }

    /** Returns the numeric address of a node's machine, because there is no name server. */
    public static String hostOf(final int nodeId) {
        return NODES + nodeId;
    }

    /** Returns whether a host is the machine of a node. */
    public static boolean isNode(final String host) {
        return host.startsWith(NODES);
    }

    /** Returns the node whose machine a host is. */
    public static int nodeOf(final String host) {
        return Integer.parseInt(host.substring(NODES.length()));
    }

    /** Returns the client addresses of the nodes for new settings, starting with the given node, the first of which is 0. */
    public String clientAddresses(final int first) {
        return IntStream.range(0, nodeCount)
                .mapToObj(i -> members[(first + i) % nodeCount].clientAddress())
                .collect(Collectors.joining(","));
    }

    /** Returns the current client address of a node. */
    public InetSocketAddress clientAddress(final int nodeId) {
        final Member member = members[nodeId - 1];
        return new InetSocketAddress(member.host(), member.clientPort());
    }

    /** Returns the directory of a node. */
    public static Path directoryOf(final int nodeId) {
        // On Windows, this adds a drive letter. A simulated disk would take the two spellings for two directories.
        return Path.of(DIRECTORIES + nodeId).toAbsolutePath();
    }

    private long mostLogBytes(final int nodeId, final int newSegmentBytes) {
        if (areDisksSmall) {
            return Integer.MAX_VALUE;
        }
        return areLogsShort ? newSegmentBytes : nodeId % 2 == 0 ? 2L * newSegmentBytes : 1 << 20;
    }

    /** Returns the settings of a node. Settings that may differ between nodes or change at a restart are random. */
    public NodeConfig configOf(final int nodeId, final SimRandom random) {
        final SizeLimits limits = SizeLimits.draw(load, random);
        segmentBytes = Math.max(segmentBytes, limits.segmentBytes());
        final NodeConfig.Builder config = NodeConfig.builder().members(membersKnownTo(nodeId));
        if (addresses != null) {
            addresses.apply(nodeId, config);
        }
        return limits.set(config)
                .clusterId(CLUSTER_ID)
                .nodeId(nodeId)
                .firstMembers(IntStream.rangeClosed(1, founders).toArray())
                .dataDirectory(directoryOf(nodeId))
                .threadingMode(ThreadingMode.INVOKER)
                .set(
                        NodeSetting.ELECTION_TICKS,
                        hasListeners ? LEAST_ELECTION_TICKS : random.between(LEAST_ELECTION_TICKS, 25))
                .set(NodeSetting.HEARTBEAT_TICKS, random.between(3, 5))
                .preferredLeaders(priorities == null ? new int[0] : priorities.next())
                .set(NodeSetting.HOST_LOOPS, loops)
                .set(NodeSetting.ZONE, zoneOf(nodeId))
                .set(NodeSetting.WITNESS, isWitness(nodeId) ? 1 : 0)
                .set(NodeSetting.PEER_QUEUE_BYTES, 64 << 10)
                .set(NodeSetting.PEER_RECEIVE_BYTES, 64 << 10)
                .set(NodeSetting.MAX_CONNECTIONS, hasReadModes ? 3 * MOST_CLIENTS : 16)
                .set(NodeSetting.CLIENT_IDLE_MS, hasReadModes ? RARE_QUERIES_MS : 2_000)
                .set(NodeSetting.PEER_VERSION, peerVersionOf(nodeId))
                .set(NodeSetting.MAX_SESSIONS, maxSessions)
                .set(NodeSetting.SESSION_WINDOW, load.window())
                .set(NodeSetting.APPEND_MAX_ENTRIES, random.between(1, 64))
                .set(NodeSetting.INFLIGHT_MAX, random.between(1, 16))
                .set(NodeSetting.UNCOMMITTED_MAX, Math.min(load.mostUncommitted(), random.between(32, 256)))
                .set(NodeSetting.EAGER_COMMIT, sparesFollowers ? 0 : random.between(0, 1))
                .set(NodeSetting.APPEND_SPARE_MS, sparesFollowers ? NodeSetting.APPEND_SPARE_MS.defaultValue() : 0)
                .set(NodeSetting.APPLY_THREAD, hasApplyThreads ? 1 : 0)
                .set(NodeSetting.APPLY_BEFORE_PERSIST, random.between(0, 1))
                .set(NodeSetting.APPLY_BATCH, random.between(1, random.between(1, 64)))
                .set(NodeSetting.SNAPSHOT_ENTRIES, snapshotEntries)
                .set(NodeSetting.SNAPSHOT_LOG_BYTES, mostLogBytes(nodeId, limits.segmentBytes()))
                .set(NodeSetting.LOG_TAIL_ENTRIES, random.between(0, TAIL_ENTRIES))
                .set(NodeSetting.SNAPSHOT_SEND_BYTES, 1 << 20)
                .set(NodeSetting.SNAPSHOT_RETAINED, 1 + nodeId % SNAPSHOTS_RETAINED)
                .set(NodeSetting.SNAPSHOT_FROM_FOLLOWERS, random.between(0, 1))
                .set(NodeSetting.SYNC_STALL_MS, bearsSlowSyncs ? LONG_STALL_MS : random.between(20, 500))
                .set(NodeSetting.MAPPED_SEGMENTS, MAPPED_SEGMENTS)
                .set(
                        NodeSetting.STATE_COMPARE_ENTRIES,
                        service == null
                                ? NodeSetting.STATE_COMPARE_ENTRIES.defaultValue()
                                : service.entriesBetweenComparisons())
                .build();
    }
}
