package io.balsa.node;

import io.balsa.log.SyncPolicy;
import io.balsa.network.Announcement;
import io.balsa.network.ProtocolVersions;
import io.balsa.tls.TlsConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node: its identity, its peers, its data directory and its limits.
 *
 * <p>The settings can be read from properties or set with a {@link Builder}. The keys are {@code cluster.id}, {@code node.id},
 * {@code members}, {@code first.members}, {@code advertise}, {@code bind}, {@code data.dir}, {@code archive.dir}, {@code sync.policy},
 * {@code threading.mode}, {@code leader.preferred}, {@code admin.users}, and those of {@link TlsConfig} and {@link NodeSetting}. An
 * unknown key is an error, because a misspelled setting would otherwise be ignored.
 *
 * <p>Threading: immutable.
 */
public final class NodeConfig {
    private static final List<String> FIXED_KEYS = List.of(
            "cluster.id",
            "node.id",
            "members",
            "first.members",
            "advertise",
            "bind",
            "data.dir",
            "archive.dir",
            "sync.policy",
            "threading.mode",
            "leader.preferred",
            "admin.users");

    private final long clusterId;
    private final int nodeId;
    private final List<Member> members;
    private final List<Member> listedMembers;
    private final int[] firstMembers;
    private final int[] preferredLeaders;
    private final boolean isAdvertised;
    private final @Nullable Member bound;
    private final List<String> adminUsers;
    private final Path dataDirectory;
    private final @Nullable Path archiveDirectory;
    private final SyncPolicy syncPolicy;
    private final ThreadingMode threadingMode;
    private final TlsConfig tls;
    private final Map<NodeSetting, Long> numbers;

    private NodeConfig(final Builder builder) {
        clusterId = builder.clusterId;
        nodeId = builder.nodeId;
        isAdvertised = !builder.advertise.isEmpty();
        listedMembers = List.copyOf(builder.members);
        members = isAdvertised && nodeId > 0 ? withAdvertised(builder) : listedMembers;
        firstMembers = (builder.firstMembers.length == 0
                        ? builder.members.stream().mapToInt(Member::nodeId)
                        : Arrays.stream(builder.firstMembers))
                .distinct()
                .sorted()
                .toArray();
        preferredLeaders = builder.preferredLeaders;
        adminUsers = builder.adminUsers;
        dataDirectory = required("data.dir", builder.dataDirectory);
        archiveDirectory = builder.archiveDirectory;
        syncPolicy = builder.syncPolicy;
        threadingMode = builder.threadingMode;
        tls = builder.tlsProperties.isEmpty() ? builder.tls : TlsConfig.ofProperties(builder.tlsProperties);
        numbers = new EnumMap<>(builder.numbers);
        check();
        bound = builder.bind.isEmpty() ? null : Member.ofSetting("bind", builder.bind, nodeId, self());
    }

    private static List<Member> withAdvertised(final Builder builder) {
        final List<Member> all = new ArrayList<>(builder.members);
        final Member listed = MemberSettings.find(all, builder.nodeId);
        final Member self = Member.ofSetting("advertise", builder.advertise, builder.nodeId, listed);
        if (MemberSettings.isWildcard(self)
                || self.address().getBytes(StandardCharsets.UTF_8).length > Announcement.MAX_ADDRESS_BYTES) {
            throw new IllegalArgumentException("other machines cannot connect to this address: advertise="
                    + builder.advertise + "; write a name or address of this machine;"
                    + " to listen on all addresses, use the setting bind");
        }
        if (listed == null) {
            all.add(self);
        } else {
            all.set(all.indexOf(listed), self);
        }
        return List.copyOf(all);
    }

    /** Returns a builder with the default settings. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Reads settings from properties, such as those of {@link SettingsFile#read}.
     *
     * @throws IllegalArgumentException if a key is unknown, missing or out of range; the message names the key
     */
    public static NodeConfig fromProperties(final Properties properties) {
        return builder().properties(properties).build();
    }

    /** Returns all keys that a properties file may contain, sorted. */
    public static List<String> keys() {
        final TreeSet<String> keys = new TreeSet<>(FIXED_KEYS);
        keys.addAll(TlsConfig.KEYS);
        for (final NodeSetting setting : NodeSetting.values()) {
            keys.add(setting.key());
        }
        return List.copyOf(keys);
    }

    /** Returns the id of the cluster, which is not 0. The node rejects nodes and clients of other clusters. */
    public long clusterId() {
        return clusterId;
    }

    /** Returns the id of this node. */
    public int nodeId() {
        return nodeId;
    }

    /** Returns the members in the settings, including this node. {@link NodeStatus#members} has the current members. */
    public List<Member> members() {
        return members;
    }

    /** @hidden returns an entry of the setting {@code members}, which {@code advertise} does not change, or null */
    public @Nullable Member listedMember(final int memberId) {
        return MemberSettings.find(listedMembers, memberId);
    }

    /**
     * Returns the ids of the members with which the cluster was created, sorted. All later members were added with
     * {@link RaftNode#changeMembership}. The log contains the current voters.
     */
    public int[] firstMembers() {
        return firstMembers.clone();
    }

    /** Returns the ids of the nodes that should lead, the highest priority first. All other nodes have the lowest priority. */
    public int[] preferredLeaders() {
        return preferredLeaders.clone();
    }

    /**
     * Returns the address at which others reach this node. This is {@code advertise} if it is set, and otherwise the node's entry in
     * {@code members}.
     */
    public Member self() {
        return Objects.requireNonNull(MemberSettings.find(members, nodeId), "the settings were checked");
    }

    /** Returns whether {@code bind} is set. */
    boolean isBound() {
        return bound != null;
    }

    /** Returns the address on which this node listens. This is {@code bind} if it is set, and otherwise {@link #self}. */
    public Member listening() {
        return bound == null ? self() : bound;
    }

    /** Returns the data directory. */
    public Path dataDirectory() {
        return dataDirectory;
    }

    /** Returns the users who may administer this node or host; see {@link Builder#adminUsers}. */
    public List<String> adminUsers() {
        return adminUsers;
    }

    /** Returns the directory for the archive of the log, or null if the node keeps none. */
    public @Nullable Path archiveDirectory() {
        return archiveDirectory;
    }

    /** Returns the policy for syncing the log, which decides what survives a power cut. */
    public SyncPolicy syncPolicy() {
        return syncPolicy;
    }

    /** Returns the threading mode of the node. */
    public ThreadingMode threadingMode() {
        return threadingMode;
    }

    /** Returns whether and how connections with members and clients are encrypted. */
    public TlsConfig tls() {
        return tls;
    }

    /** Returns the value of a setting. */
    public long get(final NodeSetting setting) {
        return numbers.getOrDefault(setting, setting.defaultValue());
    }

    /** Returns the value of a setting whose range fits into an int. */
    public int getInt(final NodeSetting setting) {
        return Math.toIntExact(get(setting));
    }

    /** Returns whether a setting was given, or derived from another one. If not, a service may choose its own default. */
    public boolean isSet(final NodeSetting setting) {
        return numbers.containsKey(setting);
    }

    /** Returns whether a setting is on. */
    public boolean isOn(final NodeSetting setting) {
        return get(setting) != 0;
    }

    /** Returns all settings with their current values, in the form of a properties file. */
    public Properties toProperties() {
        final Properties properties = new Properties();
        properties.setProperty("cluster.id", Long.toString(clusterId));
        properties.setProperty("node.id", Integer.toString(nodeId));
        properties.setProperty("members", members.stream().map(Member::toString).collect(Collectors.joining(",")));
        properties.setProperty("first.members", SettingText.of(firstMembers));
        if (preferredLeaders.length > 0) {
            properties.setProperty("leader.preferred", SettingText.of(preferredLeaders));
        }
        if (isAdvertised) {
            properties.setProperty("advertise", self().address());
        }
        if (bound != null) {
            properties.setProperty("bind", bound.address());
        }
        properties.setProperty("data.dir", settingOf(dataDirectory));
        if (archiveDirectory != null) {
            properties.setProperty("archive.dir", settingOf(archiveDirectory));
        }
        if (!adminUsers.isEmpty()) {
            properties.setProperty("admin.users", String.join(",", adminUsers));
        }
        properties.setProperty("sync.policy", syncPolicy.name());
        properties.setProperty("threading.mode", threadingMode.name());
        properties.putAll(tls.toProperties());
        for (final NodeSetting setting : NodeSetting.values()) {
            properties.setProperty(setting.key(), Long.toString(get(setting)));
        }
        return properties;
    }

    /**
     * Returns the value of {@code data.dir} for a directory. The value is read correctly even if the path looks like a variable or comment.
     */
    public static String settingOf(final Path directory) {
        return SettingText.of(directory);
    }

    /**
     * Reads the value of a setting that names a file or a directory.
     *
     * @throws IllegalArgumentException if a node would reject the value
     */
    public static Path pathOf(final String key, final String value) {
        return SettingText.path(key, value.trim());
    }

    private void check() {
        if (clusterId == 0) {
            throw new IllegalArgumentException(
                    "no cluster id: cluster.id=0; choose any other number, the same for all members");
        }
        if (members.isEmpty() || firstMembers.length == 0) {
            throw new IllegalArgumentException("setting missing: members");
        }
        if (nodeId == 0) {
            throw new IllegalArgumentException(
                    "setting missing: node.id; set it to the id of one of the members: members=" + members);
        }
        if (MemberSettings.find(members, nodeId) == null) {
            throw new IllegalArgumentException("this node is not among the members: node.id=" + nodeId + ", members="
                    + members + "; correct node.id, or set advertise for a node that joins a running cluster");
        }
        if (members.stream().map(Member::nodeId).distinct().count() != members.size()) {
            throw new IllegalArgumentException("a node id occurs twice among the members: members=" + members);
        }
        if (firstMembers[0] < 1) {
            throw new IllegalArgumentException(
                    "not a node id: first.members=" + Arrays.toString(firstMembers) + "; ids begin at 1");
        }
        if (get(NodeSetting.HEARTBEAT_TICKS) >= get(NodeSetting.ELECTION_TICKS)) {
            throw new IllegalArgumentException("heartbeat.ticks must be below election.ticks: heartbeat.ticks="
                    + get(NodeSetting.HEARTBEAT_TICKS) + ", election.ticks=" + get(NodeSetting.ELECTION_TICKS));
        }
        final int peerVersion = getInt(NodeSetting.PEER_VERSION);
        if (peerVersion != ProtocolVersions.NONE && !ProtocolVersions.SPOKEN.contain(peerVersion)) {
            throw new IllegalArgumentException("this release lacks that peer protocol: peer.version=" + peerVersion
                    + ", oldest=" + ProtocolVersions.SPOKEN.oldest()
                    + "; remove the setting and restart all members with release 1f54746, then upgrade");
        }
        if (archiveDirectory != null) {
            checkArchive(archiveDirectory);
        }
        if (isOn(NodeSetting.WITNESS)) {
            checkWitness();
        }
        BufferSizes.complete(numbers);
    }

    /** Rejects settings that a witness cannot have. */
    private void checkWitness() {
        if (Arrays.binarySearch(firstMembers, nodeId) >= 0) {
            throw new IllegalArgumentException(
                    "a witness cannot be one of the first members: node.id=" + nodeId
                            + ", first.members=" + Arrays.toString(firstMembers)
                            + "; start the cluster with only the full nodes in first.members, then add the witness with another id");
        }
        if (archiveDirectory != null) {
            throw new IllegalArgumentException(
                    "a witness cannot have this setting, because it has no data: key=archive.dir; remove it");
        }
    }

    /**
     * Checks that the archive is outside the data directory. Otherwise, emptying the data directory would also delete the archive.
     */
    private void checkArchive(final Path directory) {
        final Path archive = directory.toAbsolutePath().normalize();
        final Path data = dataDirectory.toAbsolutePath().normalize();
        if (archive.startsWith(data) || data.startsWith(archive.resolve("node-" + nodeId))) {
            throw new IllegalArgumentException(
                    "the archive and the data would share a directory: archive.dir=" + directory + ", data.dir="
                            + dataDirectory + "; put the archive elsewhere, preferably on another disk");
        }
    }

    private static <T> T required(final String key, final @Nullable T value) {
        if (value == null) {
            throw new IllegalArgumentException("setting missing: " + key);
        }
        return value;
    }

    /** Builds the settings. {@link #build} checks them. */
    public static final class Builder {
        private long clusterId;
        private int nodeId;
        private final List<Member> members = new ArrayList<>();
        private int[] firstMembers = {};
        private int[] preferredLeaders = {};
        private String advertise = "";
        private String bind = "";
        private List<String> adminUsers = List.of();
        private @Nullable Path dataDirectory;
        private @Nullable Path archiveDirectory;
        private SyncPolicy syncPolicy = SyncPolicy.EVERY_BATCH;
        private ThreadingMode threadingMode = ThreadingMode.SHARED;
        private TlsConfig tls = TlsConfig.OFF;
        private final Properties tlsProperties = new Properties();
        private final Map<NodeSetting, Long> numbers = new EnumMap<>(NodeSetting.class);

        private Builder() {}

        /** Sets the id of the cluster, any number except 0. */
        public Builder clusterId(final long id) {
            clusterId = id;
            return this;
        }

        /** Sets the id of this node, which must be at least 1. */
        public Builder nodeId(final int id) {
            nodeId = id;
            return this;
        }

        /** Sets the members. They must include this node, unless it has an {@linkplain #advertise advertised} address. */
        public Builder members(final Member... all) {
            members.clear();
            members.addAll(Arrays.asList(all));
            return this;
        }

        /**
         * Sets the members with which the cluster is created. The default is all {@link #members}. This setting must be the same on all
         * nodes and must never change.
         */
        public Builder firstMembers(final int... nodeIds) {
            firstMembers = nodeIds.clone();
            return this;
        }

        /** Sets the nodes that should lead, the highest priority first. Use the same list on all nodes. */
        public Builder preferredLeaders(final int... nodeIds) {
            preferredLeaders = SettingText.distinctIds("leader.preferred", nodeIds);
            return this;
        }

        /**
         * Sets the address at which other nodes and clients reach this node. The node announces it to all members, so their settings need not
         * contain it. Use this for a node that joins a running cluster, or that has moved.
         *
         * @param address {@code host:peerPort:clientPort}, or only a host to keep the ports in {@link #members}; empty for none
         */
        public Builder advertise(final String address) {
            advertise = address;
            return this;
        }

        /**
         * Sets the address on which this node listens, if it differs from the one that others connect to.
         *
         * @param address {@code host:peerPort:clientPort}, or only a host, such as {@code 0.0.0.0}; empty for the address of the node
         */
        public Builder bind(final String address) {
            bind = address;
            return this;
        }

        /** Sets the data directory, which is created if it does not exist. */
        public Builder dataDirectory(final Path path) {
            dataDirectory = path;
            return this;
        }

        /**
         * Sets the users who may administer: change the members or the leader, make backups, discard the history of the key-value store, and change
         * the groups of a {@link RaftHost}. With {@code tls.mode=REQUIRED}, only they, the members and the root of the store may. Default: none.
         *
         * @param names common names of client certificates, separated by commas; {@code *} for every client that can connect
         */
        public Builder adminUsers(final String names) {
            adminUsers = Arrays.stream(names.split(",", -1))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .toList();
            return this;
        }

        /**
         * Sets the directory for the archive of the log, which {@link io.balsa.backup.ArchiveBackup} reads. The node does not create this
         * directory.
         */
        public Builder archiveDirectory(final Path path) {
            archiveDirectory = path;
            return this;
        }

        /** Sets the policy for syncing the log, which decides what survives a power cut. */
        public Builder syncPolicy(final SyncPolicy policy) {
            syncPolicy = policy;
            return this;
        }

        /** Sets the threading mode of the node. */
        public Builder threadingMode(final ThreadingMode mode) {
            threadingMode = mode;
            return this;
        }

        /** Sets whether and how connections with members and clients are encrypted. */
        public Builder tls(final TlsConfig config) {
            tls = config;
            tlsProperties.clear();
            return this;
        }

        /** Sets the value of a setting. */
        public Builder set(final NodeSetting setting, final long value) {
            numbers.put(setting, setting.check(value));
            return this;
        }

        /**
         * Sets all values that the properties contain.
         *
         * @throws IllegalArgumentException if a key or a value is invalid
         */
        public Builder properties(final Properties properties) {
            for (final String key : new TreeSet<>(properties.stringPropertyNames())) {
                final String value = properties.getProperty(key).trim();
                property(key, key.endsWith(".dir") ? value : SettingText.unquoted(value));
            }
            return this;
        }

        /**
         * Returns the checked settings.
         *
         * @throws IllegalArgumentException if a setting is missing or conflicts with another one; the message names the settings
         */
        public NodeConfig build() {
            return new NodeConfig(this);
        }

        private void property(final String key, final String value) {
            switch (key) {
                case "cluster.id" -> clusterId = SettingText.number(key, value);
                case "node.id" -> nodeId = SettingText.id(key, value);
                case "members" -> {
                    members.clear();
                    for (final String member : value.split(",", -1)) {
                        members.add(Member.parse(member));
                    }
                }
                case "first.members" -> firstMembers = SettingText.ids(key, value);
                case "leader.preferred" -> preferredLeaders(SettingText.optionalIds(key, value));
                case "advertise" -> advertise = value;
                case "admin.users" -> adminUsers(value);
                case "bind" -> bind = value;
                case "data.dir" -> dataDirectory = SettingText.directory(key, value);
                case "archive.dir" -> archiveDirectory = SettingText.directory(key, value);
                case "sync.policy" -> syncPolicy = SettingText.oneOf(SyncPolicy.class, key, value);
                case "threading.mode" -> threadingMode = SettingText.oneOf(ThreadingMode.class, key, value);
                case "tls.mode", "tls.certificate", "tls.key", "tls.authorities" ->
                    tlsProperties.setProperty(key, value);
                case "sync.threads" -> {
                    // The cluster folders of the first release have this key, and must open.
                }
                default -> {
                    final NodeSetting setting = settingOf(key);
                    numbers.put(setting, setting.parse(value));
                }
            }
        }

        private static NodeSetting settingOf(final String key) {
            for (final NodeSetting setting : NodeSetting.values()) {
                if (setting.key().equals(key)) {
                    return setting;
                }
            }
            if (key.startsWith("\uFEFF") || key.startsWith("\u00EF")) {
                throw new IllegalArgumentException(
                        "a key begins with a byte order mark: key=" + key + "; read the file with SettingsFile.read");
            }
            final String hint = key.startsWith("etcd.")
                    ? "; it belongs to a gateway, so pass the settings to KvGateways.of first"
                    : KeyHint.of(key, keys());
            throw new IllegalArgumentException("unknown setting: " + key + hint);
        }
    }
}
