package io.balsa.node;

import io.balsa.codec.EntryFrame;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.statemachine.StateMachine;
import java.util.Locale;
import java.util.Properties;
import org.agrona.SystemUtil;

/** The numeric settings of a node. Each has a key for properties files, a default, a range (inclusive) and a description. */
public enum NodeSetting {
    /** Length of a tick, which is the unit of all timeouts in the consensus core. */
    TICK_MS("tick.ms", 10, 1, 10_000, "milliseconds per tick"),
    /** The random election timeout is between this number of ticks and twice this number. */
    ELECTION_TICKS("election.ticks", 40, 2, 100_000, "ticks without a leader before a node starts an election"),
    /** Number of ticks between two heartbeats. Must be below {@link #ELECTION_TICKS}. */
    HEARTBEAT_TICKS("heartbeat.ticks", 8, 1, 100_000, "ticks between a leader's heartbeats"),
    /**
     * Number of this node's zone. Nodes that may be lost together, such as those in one data centre, get the same number. The zone matters
     * only while commits need two zones, see {@link io.balsa.consensus.membership.MembershipChange#twoZones}. 0: the node belongs to no
     * zone.
     */
    ZONE("zone", 0, 0, Integer.MAX_VALUE, "number of the data centre or rack of this node, 0 for none"),
    /**
     * 1: the node is a witness. It votes and acknowledges entries, but stores no data and never leads. A witness can only be added to a
     * running cluster, see {@link io.balsa.consensus.membership.MembershipChange.Operation#ADD_WITNESS}. The setting cannot change later.
     * A witness does not use its state machine, and redirects clients to the other nodes.
     */
    WITNESS("witness", 0, 0, 1, "1 for a node that votes but stores no data"),
    /**
     * 1: a node with an empty {@code data.dir} waits for the data of the other members, and never helps to start a new cluster. Set it after
     * the first start of the cluster. On a host, {@link RaftHost#create} fails until the host has heard of any group.
     */
    CLUSTER_EXISTS("cluster.exists", 0, 0, 1, "1 if a node without data must never start a new cluster"),
    /** Log segments are created with this length. */
    SEGMENT_BYTES("segment.bytes", 64 << 20, 64 << 10, 1 << 30, "bytes per log segment"),
    /**
     * Buffer for entries that are not written yet. It must have space for two commands of maximum length. It should have space for all
     * entries that arrive during a sync.
     */
    APPEND_BUFFER_BYTES(
            "append.buffer.bytes", 4 << 20, 64 << 10, 256 << 20, "bytes in the buffer for unwritten entries"),
    /** Maximum length of a command or query. */
    MAX_COMMAND_BYTES(
            "max.command.bytes", 64 << 10, 16, EntryFrame.MAX_COMMAND_LENGTH, "maximum bytes in a command or query"),
    /**
     * Maximum length of a response. For responses to commands, all nodes use the leader's value, see the package {@code io.balsa.apply}.
     */
    MAX_RESPONSE_BYTES(
            "max.response.bytes", ReplicaConfig.DEFAULT_RESPONSE_BYTES, 16, 8 << 20, "maximum bytes in a response"),
    /** Size of the buffer for requests: a power of two, and at least 16 times the maximum length of a command. */
    INGRESS_RING_BYTES("ingress.ring.bytes", 4 << 20, 64 << 10, 1 << 30, "bytes in the buffer for incoming requests"),
    /** Size of the buffer for responses: a power of two, and at least 16 times the maximum length of a response. */
    EGRESS_RING_BYTES(
            "egress.ring.bytes",
            ReplicaConfig.DEFAULT_EGRESS_RING_BYTES,
            64 << 10,
            1 << 30,
            "bytes in the buffer for outgoing responses"),
    /** Buffer for queries that wait to be executed. */
    READ_QUEUE_BYTES("read.queue.bytes", 4 << 20, 64 << 10, 1 << 30, "bytes in the buffer for waiting queries"),
    /** Maximum number of requests taken from the ingress ring per duty cycle. */
    INGRESS_BATCH("ingress.batch", 1024, 1, 1 << 20, "requests taken per duty cycle"),
    /** Maximum number of entries applied per duty cycle. */
    APPLY_BATCH("apply.batch", 1024, 1, 1 << 20, "entries applied per duty cycle"),
    /** Maximum number of unanswered commands per client session. */
    SESSION_WINDOW("session.window", 4096, 1, 1 << 16, "unanswered commands per client session"),
    /** Maximum number of client sessions. If there are more, one is evicted: first those whose clients are not connected. */
    MAX_SESSIONS("session.max", 1024, 1, 1 << 20, "maximum number of client sessions"),
    /**
     * Memory for stored replies that clients have not acknowledged. If these replies need more memory, a session is evicted, as
     * for {@link #MAX_SESSIONS}.
     */
    SESSION_REPLY_BYTES("session.reply.bytes", 256 << 20, 64 << 10, 1L << 40, "maximum bytes of stored replies"),
    /**
     * Time in microseconds that an idle thread spins before it sleeps. Spinning avoids wake-ups, but uses a core per thread. If this time
     * is at least the length of a tick, the duty cycle never sleeps.
     */
    IDLE_SPIN_US("idle.spin.us", 0, 0, 1_000_000, "microseconds without work before a thread sleeps"),
    /** Maximum number of client connections. */
    MAX_CONNECTIONS("connection.max", 256, 1, 65_000, "maximum number of client connections"),
    /** Size of one buffer of a client connection. Answers that the client has not read yet can fill several buffers. */
    CONNECTION_BUFFER_BYTES("connection.buffer.bytes", 256 << 10, 4 << 10, 64 << 20, "bytes per client buffer"),
    /** The node closes a connection on which no data has arrived for this time. Idle clients send pings at shorter intervals. */
    CLIENT_IDLE_MS("connection.idle.ms", 60_000, 1_000, 86_400_000, "milliseconds a client may be silent"),
    /**
     * Maximum total length of the entries in an append message. The value is capped at a quarter of {@link #SEGMENT_BYTES}, or at
     * {@link #MAX_COMMAND_BYTES} if that is larger.
     */
    APPEND_MAX_BYTES(
            "append.max.bytes", 256 << 10, 4 << 10, PeerMessage.MAX_APPEND_BYTES, "maximum bytes in an append message"),
    /** Maximum number of entries in an append message. */
    APPEND_MAX_ENTRIES("append.max.entries", 4096, 1, 1 << 20, "maximum entries in an append message"),
    /** Maximum number of unacknowledged append messages per follower. */
    INFLIGHT_MAX("inflight.max", 256, 1, 1 << 16, "unacknowledged append messages per follower"),
    /** Maximum number of proposed entries that are not committed yet. */
    UNCOMMITTED_MAX("uncommitted.max", 1 << 18, 1, 1 << 30, "maximum number of uncommitted entries"),
    /** 1: followers learn about a commit immediately. 0: they learn about it with the next append or heartbeat. */
    EAGER_COMMIT("commit.eager", 0, 0, 1, "1 to send a new commit index immediately"),
    /** 1: a leader applies committed entries before they are durable on its own disk (dissertation, 10.2.1). */
    APPLY_BEFORE_PERSIST(
            "apply.before.persist", 1, 0, 1, "1 to let a leader apply committed entries before it has synced them"),
    /** Number of applied entries between two snapshots. 0: the node takes no snapshots and keeps the whole log. */
    SNAPSHOT_ENTRIES("snapshot.entries", 1_000_000, 0, Long.MAX_VALUE / 2, "entries applied between snapshots"),
    /**
     * Size of the log at which a snapshot is taken, even if {@link #SNAPSHOT_ENTRIES} is not reached. This limit keeps the log short if
     * entries are large, so the node restarts faster. The size is counted in whole segments. If the last snapshot is larger than this
     * value, the snapshot's size is used as the limit instead.
     */
    SNAPSHOT_LOG_BYTES(
            "snapshot.log.bytes",
            1 << 30,
            64 << 10,
            1L << 50,
            "log bytes between snapshots; if the last snapshot is larger, its size is used instead"),
    /**
     * Number of entries that the log keeps before the node's oldest snapshot, for followers that are behind. A follower that needs even
     * older entries may get a snapshot instead.
     */
    LOG_TAIL_ENTRIES(
            "log.tail.entries",
            100_000,
            0,
            Long.MAX_VALUE / 2,
            "entries to keep in the log before the oldest snapshot"),
    /**
     * Number of snapshots to keep, including the newest one. The log entries after the oldest snapshot are kept, too. If the newest
     * snapshot is damaged, the node starts from the previous one. Keeping an older snapshot also lets an interrupted transfer of that
     * snapshot continue. With the value 1, the log is shorter, but a node with a damaged snapshot must be replaced.
     */
    SNAPSHOT_RETAINED("snapshot.retained", 2, 1, 1_000, "snapshots to keep; the log after the oldest one is kept, too"),
    /** Length of the parts in which snapshots are checked, requested and sent. */
    SNAPSHOT_CHUNK_BYTES("snapshot.chunk.bytes", 128 << 10, 4 << 10, 256 << 10, "bytes per chunk of a snapshot"),
    /** Maximum speed for writing snapshots, in bytes per second. The limit leaves disk bandwidth for the log. */
    SNAPSHOT_WRITE_BYTES(
            "snapshot.write.bytes.per.second", 64 << 20, 1 << 20, 1L << 40, "bytes per second for writing snapshots"),
    /** 1: a node that needs a snapshot asks other followers first, to reduce the load on the leader. */
    SNAPSHOT_FROM_FOLLOWERS("snapshot.from.followers", 0, 0, 1, "1 to ask followers for snapshots first"),
    /** Maximum speed for sending snapshots, in bytes per second. All receivers share this limit. */
    SNAPSHOT_SEND_BYTES(
            "snapshot.send.bytes.per.second", 64 << 20, 1 << 20, 1L << 40, "bytes per second for sending snapshots"),
    /**
     * Maximum size of the archive in bytes; see {@link NodeConfig#archiveDirectory}. Above this size, the node deletes the oldest files. So
     * the size limits how much history the archive has.
     */
    ARCHIVE_BYTES("archive.bytes", 16L << 30, 1 << 20, 1L << 50, "bytes to keep in archive.dir"),
    /**
     * A leader steps down if one sync takes longer than this, in milliseconds. 0: no limit. Commits also wait for the syncs of the
     * followers. So the leader tries to transfer leadership if the followers store no entries for this time plus two election timeouts.
     */
    SYNC_STALL_MS(
            "sync.stall.ms", 5_000, 0, 3_600_000, "milliseconds that one sync may take before a leader steps down"),
    /**
     * The nodes compare their states at log indexes that are multiples of this number. With a {@link StateMachine#quickHash}, they compare
     * at every multiple. With a slow {@link StateMachine#stateHash}, they skip some multiples. The setting should be the same on all
     * nodes. 0: the nodes never compare their states.
     */
    STATE_COMPARE_ENTRIES(
            "state.compare.entries",
            10_000,
            0,
            Long.MAX_VALUE / 2,
            "entries applied between comparisons of the members' states, 0 for none"),
    /**
     * Longest time for which {@link StateMachine#stateHash} may block the node, in milliseconds. If the hash takes longer, the node does
     * not compare its state with that of the other members. 0: the node uses only {@link StateMachine#quickHash}.
     */
    STATE_COMPARE_PAUSE_MS(
            "state.compare.pause.ms",
            50,
            0,
            60_000,
            "milliseconds that a hash of the whole state may take, 0 to use only quickHash"),
    /** Maximum number of log segments that are mapped into memory. This limits the virtual memory that the log uses. */
    MAPPED_SEGMENTS("log.mapped.segments", 64, 4, 1 << 16, "log segments mapped at a time"),
    /**
     * Newest version of the peer protocol that the node uses: 0 for no limit, or at least 11. During an upgrade, new features then stay off
     * until the operator removes this setting.
     */
    PEER_VERSION(
            "peer.version",
            0,
            0,
            ProtocolVersions.SPOKEN.newest(),
            "newest version of the peer protocol to use, 0 for no limit"),
    /**
     * Newest command version that this node accepts. The cluster activates a version only if this setting allows it on every node, see
     * {@link StateMachine#commandVersion}. So with a low value, the nodes can still be downgraded to an older build. The setting does not
     * affect a version that is already active.
     */
    MAX_COMMAND_VERSION(
            "max.command.version",
            StateMachine.MAX_COMMAND_VERSION,
            0,
            StateMachine.MAX_COMMAND_VERSION,
            "newest command version that the cluster may activate"),
    /** Size of the send queue for each peer. It grows if needed. The default fits two of the longest messages that this node can send. */
    PEER_QUEUE_BYTES("peer.queue.bytes", 4 << 20, 64 << 10, 1 << 30, "bytes queued per peer"),
    /** Size of the receive buffer for each peer. It grows if needed. The default fits the longest message that this node can send. */
    PEER_RECEIVE_BYTES("peer.receive.bytes", 1 << 20, 64 << 10, 1 << 30, "bytes in the receive buffer for each peer"),
    /** 1 lets ports open beyond loopback although they do not authenticate their callers. With 0, such a node does not start. */
    NETWORK_TRUSTED("network.trusted", 0, 0, 1, "1 to give full access to every machine that can connect, without TLS"),
    /** HTTP port for metrics and health checks, 0 for none. This port uses the same network address as the client port. */
    MONITORING_PORT("monitoring.port", 0, 0, 65_535, "port for Prometheus and health checks, 0 for none"),
    /**
     * Number of samples to keep, 0 for none. A sample records when one command reached each stage of its processing. The newest samples
     * are in the file {@link StageFile#NAME} of the data directory.
     */
    STAGE_CAPACITY("stages.capacity", 0, 0, 1 << 22, "number of command timings to keep, 0 to record none"),
    /** Stage times are recorded for commands whose log index is a multiple of this number. */
    STAGE_EVERY("stages.every", 1, 1, 1 << 20, "N to record the timing of one in N commands"),
    /**
     * Longest time for which a leader collects the entries for a voter that the majority does not need, in milliseconds. That follower then
     * syncs less often. The value is capped at {@link #TICK_MS}. 0: all followers get each entry at once.
     */
    APPEND_SPARE_MS(
            "append.spare.ms", 10, 0, 100, "milliseconds that entries wait for a follower that no commit needs"),
    /**
     * 1: the state machine runs on a thread of its own, so a slow call causes no election. 0: it runs in the duty cycle, which is faster for
     * a state in memory. 2: like 1 for a {@link io.balsa.statemachine.DiskStateMachine} on a node with threads, otherwise like 0.
     */
    APPLY_THREAD("apply.thread", 2, 0, 2, "1 to give the state machine its own thread, 2 only if its state is on disk"),
    /** If one batch on the apply thread takes this long, a leader asks another node to lead, and the node's liveness check fails. */
    APPLY_STALL_MS("apply.stall.ms", 30_000, 100, 86_400_000, "milliseconds until the apply thread counts as hanging"),
    /** Number of loops of a {@link RaftHost}. Each has its own thread, log and sync. A data directory keeps the highest number it has had. */
    HOST_LOOPS("host.loops", 1, 1, 64, "loops over which a RaftHost spreads its groups"),
    /** Number of threads that the groups of a {@link RaftHost} share for their state machines; see {@link #APPLY_THREAD}. */
    HOST_APPLY_THREADS("host.apply.threads", 4, 1, 256, "apply threads that the groups of a RaftHost share"),
    /** 1: the {@link RaftHost}s spread their replicas and leaders by themselves, and replace lost hosts. All hosts need this setting. */
    PLACEMENT("placement", 0, 0, 1, "1 to let hosts spread and repair their replicas by themselves"),
    /** Time for which a host must be silent before placement replaces its replicas. After a host has started, spreading waits for a tenth of it. */
    PLACEMENT_REPLACE_MS(
            "placement.replace.ms",
            600_000,
            100,
            30 * 86_400_000L,
            "milliseconds of silence before placement replaces a host"),
    /** Number of groups that placement changes at a time, in the whole cluster. */
    PLACEMENT_MOVES("placement.moves", 4, 1, 64, "groups that placement changes at a time");

    private final String key;
    private final long defaultValue;
    private final long min;
    private final long max;
    private final String meaning;

    NodeSetting(final String key, final long defaultValue, final long min, final long max, final String meaning) {
        this.key = key;
        this.defaultValue = defaultValue;
        this.min = min;
        this.max = max;
        this.meaning = meaning;
    }

    /** Returns the key in a properties file. */
    public String key() {
        return key;
    }

    /** Returns the default value. */
    public long defaultValue() {
        return defaultValue;
    }

    /** Returns a text that says what the value means, with its unit. */
    public String meaning() {
        return meaning;
    }

    /**
     * Returns the value of this setting in the properties, or the default if they do not contain it.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    public long valueIn(final Properties properties) {
        final String text = properties.getProperty(key);
        return text == null ? defaultValue : parse(SettingText.unquoted(text.trim()));
    }

    /** Returns the default, written as in a properties file. */
    String defaultText() {
        return text(defaultValue);
    }

    /** Returns the minimum and the maximum, written as in a properties file. */
    String range() {
        return text(min) + " to " + text(max);
    }

    private String text(final long value) {
        if (!key.contains("bytes")) {
            return Long.toString(value);
        }
        final int shift = value == 0 ? 0 : Math.min(30, Long.numberOfTrailingZeros(value) / 10 * 10);
        return (value >> shift)
                + switch (shift) {
                    case 10 -> "k";
                    case 20 -> "m";
                    case 30 -> "g";
                    default -> "";
                };
    }

    /**
     * Checks that a value is in range, and returns the value.
     *
     * @throws IllegalArgumentException if the value is out of range; the message names the setting, its range and the value
     */
    public long check(final long value) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "setting out of range: " + key + "=" + value + " (" + meaning + "); use " + min + " to " + max);
        }
        return value;
    }

    private boolean isSwitch() {
        return min == 0 && max == 1;
    }

    /**
     * Reads a number, which may end with k, m or g for powers of 1024. For on/off settings, {@code true} and {@code false} are also valid.
     */
    long parse(final String text) {
        final String trimmed = text.trim().toLowerCase(Locale.ROOT);
        if (isSwitch() && ("true".equals(trimmed) || "false".equals(trimmed))) {
            return "true".equals(trimmed) ? 1 : 0;
        }
        if (trimmed.endsWith("m") && (key.endsWith(".ms") || key.endsWith(".us"))) {
            throw new IllegalArgumentException("m does not mean minutes here: " + key + "=" + text + " (" + meaning
                    + "); write " + min + " to " + max + " in digits");
        }
        try {
            return check(SystemUtil.parseSize(key, trimmed));
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException("setting is not a number: " + key + "=" + text + " (" + meaning
                    + "); write "
                    + (isSwitch() ? "1 or 0" : min + " to " + max + " in digits, with k, m or g for powers of 1024")
                    + (text.contains("#") ? "; put any comment on a separate line" : ""));
        }
    }
}
