package io.balsa.tools.setup;

import io.balsa.network.OwnHost;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.SettingsFile;
import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ids and the settings of a cluster's machines and users. It touches no file.
 *
 * @param shared the settings that all machines get
 * @param machines every machine that has got a certificate, by id; an id is never given to a second machine
 */
record SetupPlan(Store store, Map<String, String> shared, NavigableMap<Integer, Member> machines) {
    static final String CLUSTER_ID = "cluster.id";
    static final String ADMINISTRATORS = "admin.users";
    static final String USER_FILE = "client";

    private static final String MEMBERS = "members";
    private static final String STORE = "setup.store";
    private static final String MACHINES = "setup.machines";
    private static final Set<String> CHOSEN_KEYS = Set.of(CLUSTER_ID, ADMINISTRATORS, MEMBERS, "node.id", "advertise");

    private static final Pattern MACHINE = Pattern.compile("(?:(\\d{1,9})=)?([^:=]+|\\[.+])(:\\d{1,5}:\\d{1,5})?");
    /** Safe in a file name, in a certificate's subject, and in the list of {@code admin.users}. */
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

    private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?";
    private static final Pattern DNS_NAME = Pattern.compile(LABEL + "(\\." + LABEL + ")*");

    /** Returns the plan of a new cluster. Its first members are the given machines. */
    static SetupPlan first(
            final Store store,
            final long clusterId,
            final List<String> addresses,
            final List<String> administrators,
            final Map<String, String> further) {
        final SetupPlan empty = new SetupPlan(store, Map.of(), new TreeMap<>());
        final List<Member> members = empty.resolve(addresses);
        final Map<String, String> shared = new LinkedHashMap<>();
        shared.put(CLUSTER_ID, Long.toString(clusterId));
        shared.put(MEMBERS, listOf(members));
        shared.put(ADMINISTRATORS, String.join(",", administrators));
        shared.put("data.dir", store.dataDirectory);
        shared.putAll(checked(further));
        return new SetupPlan(store, shared, empty.machines).with(members);
    }

    /** Reads the result of {@link #toSettings}. */
    static SetupPlan of(final Properties settings) {
        for (final String key : List.of(STORE, MACHINES, CLUSTER_ID, MEMBERS, ADMINISTRATORS)) {
            if (!settings.containsKey(key)) {
                throw new IllegalArgumentException("setting missing: " + key);
            }
        }
        final Map<String, String> shared = new TreeMap<>();
        settings.stringPropertyNames().forEach(key -> shared.put(key, settings.getProperty(key)));
        shared.keySet().removeAll(Set.of(STORE, MACHINES));
        return new SetupPlan(Store.valueOf(settings.getProperty(STORE)), shared, new TreeMap<>())
                .with(parse(settings.getProperty(MACHINES)));
    }

    Map<String, String> toSettings() {
        final Map<String, String> settings = new LinkedHashMap<>(shared);
        settings.put(STORE, store.name());
        settings.put(MACHINES, listOf(machines.values()));
        return settings;
    }

    long clusterId() {
        return Long.parseLong(setting(CLUSTER_ID));
    }

    String setting(final String key) {
        return Objects.requireNonNull(shared.get(key));
    }

    List<Member> firstMembers() {
        return parse(setting(MEMBERS));
    }

    /** Returns whether a machine is not a first member, so that it must be added to the running cluster. */
    boolean isLater(final Member machine) {
        return firstMembers().stream().noneMatch(first -> first.nodeId() == machine.nodeId());
    }

    /**
     * Returns the machines that the operator has named. A known address keeps its newest id, and a new one gets the next id.
     *
     * @param addresses each as {@code [ID=]HOST[:PEER_PORT:CLIENT_PORT]}
     */
    List<Member> resolve(final List<String> addresses) {
        final List<Member> named = new ArrayList<>();
        int lastId = machines.isEmpty() ? 0 : machines.lastKey();
        for (final String text : addresses) {
            final Matcher parts = MACHINE.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("not a machine: \"" + text
                        + "\"; write HOST or HOST:PEER_PORT:CLIENT_PORT, and put an IPv6 address in brackets");
            }
            final String address = parts.group(2)
                    + Objects.requireNonNullElse(parts.group(3), ":" + store.peerPort + ":" + (store.peerPort + 1));
            final int nodeId = parts.group(1) != null
                    ? Integer.parseInt(parts.group(1))
                    : idAt(address).orElse(lastId + 1);
            if (named.stream()
                    .anyMatch(
                            other -> other.nodeId() == nodeId || other.address().equals(address))) {
                throw new IllegalArgumentException(
                        "a machine or an id is named twice: " + text + "; name each machine once");
            }
            named.add(Member.parse(nodeId + "=" + address));
            lastId = Math.max(lastId, nodeId);
        }
        final Collection<Member> all = with(named).machines.values();
        named.forEach(machine -> checkReachable(machine.host(), all));
        return named;
    }

    /** Resolves no name, because the command may run outside the cluster's network. */
    private static void checkReachable(final String host, final Collection<Member> all) {
        if (literal(host).filter(InetAddress::isAnyLocalAddress).isPresent()
                || (isLoopback(host) && !all.stream().map(Member::host).allMatch(SetupPlan::isLoopback))) {
            throw new IllegalArgumentException(
                    "other machines cannot reach this address: " + host
                            + "; name each machine as the others reach it. To listen on another address, add --set bind=ADDRESS");
        }
    }

    private static boolean isLoopback(final String host) {
        return OwnHost.isLoopbackEverywhere(bare(host), literal(host).orElseGet(InetAddress::getLoopbackAddress));
    }

    private Optional<Integer> idAt(final String address) {
        return machines.reversed().values().stream()
                .filter(known -> known.address().equals(address))
                .map(Member::nodeId)
                .findFirst();
    }

    SetupPlan with(final List<Member> named) {
        final NavigableMap<Integer, Member> all = new TreeMap<>(machines);
        named.forEach(machine -> all.put(machine.nodeId(), machine));
        return new SetupPlan(store, shared, all);
    }

    /** @throws IllegalArgumentException if a node would reject the settings */
    Map<String, String> settingsOf(final Member machine, final Map<String, String> further) {
        final Map<String, String> settings = new LinkedHashMap<>();
        settings.put("node.id", Integer.toString(machine.nodeId()));
        settings.putAll(shared);
        if (!firstMembers().contains(machine)) {
            settings.put("advertise", machine.address());
        }
        settings.putAll(checked(further));
        settings.putAll(tls(store.fileName));
        if (settings.containsKey("etcd.port")) {
            for (final String key : List.of("tls.certificate", "tls.key", "tls.authorities")) {
                settings.putIfAbsent("etcd." + key, settings.get(key));
            }
        }
        // The gateway and the range store are other modules, so the command lets their server check the rest.
        final String ofModule = store == Store.RANGES ? "ranges." : "etcd.";
        final Properties ofNode = new Properties();
        ofNode.putAll(settings);
        ofNode.keySet().removeIf(key -> key.toString().startsWith(ofModule));
        NodeConfig.fromProperties(ofNode);
        return settings;
    }

    /** Returns the settings of a client. They serve as {@code BALSA_AT} and as {@code BALSA_TLS}. */
    Map<String, String> userSettings() {
        final Map<String, String> settings = new LinkedHashMap<>();
        settings.put(MEMBERS, listOf(machines.values()));
        settings.putAll(tls(USER_FILE));
        return settings;
    }

    private Map<String, String> tls(final String fileName) {
        final String folder = SettingsFile.OWN_FOLDER + "/";
        final Map<String, String> settings = new LinkedHashMap<>();
        settings.put("tls.mode", TlsMode.REQUIRED.name());
        settings.put("tls.certificate", folder + fileName + ".pem");
        settings.put("tls.key", folder + fileName + ".key");
        settings.put("tls.authorities", folder + store.authoritiesFile);
        return settings;
    }

    /** Returns the subject alternative names of a machine, as keytool takes them. Balsa reads the first; clients of etcd read the others. */
    String alternativeNames(final Member machine) {
        return Stream.of(
                        Optional.of("uri:" + NodeCertificate.name(clusterId(), machine.nodeId())),
                        hostName(machine.host()),
                        Optional.of("dns:localhost"),
                        Optional.of("ip:127.0.0.1"))
                .flatMap(Optional::stream)
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Returns how a certificate names a host. It cannot name every host, for example none with an underscore. */
    static Optional<String> hostName(final String host) {
        return literal(host)
                .map(address -> "ip:" + address.getHostAddress())
                .or(() -> Optional.of(bare(host))
                        .filter(DNS_NAME.asMatchPredicate())
                        .map("dns:"::concat));
    }

    private static Optional<InetAddress> literal(final String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(bare(host)));
        } catch (final IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    private static String bare(final String host) {
        return host.replaceAll("^\\[|(%.*)?]$|\\.$", "");
    }

    static void checkUser(final String name) {
        if (!USER.matcher(name).matches()) {
            throw new IllegalArgumentException("not a user name: \"" + name
                    + "\"; begin with a letter or a digit, and use up to 64 of A-Z a-z 0-9 . _ @ -");
        }
    }

    private static Map<String, String> checked(final Map<String, String> further) {
        for (final String key : further.keySet()) {
            if (CHOSEN_KEYS.contains(key) || TlsConfig.KEYS.contains(key)) {
                throw new IllegalArgumentException(
                        "the command chooses this setting itself: --set " + key + "; see setup --help");
            }
        }
        return further;
    }

    private static List<Member> parse(final String list) {
        return Stream.of(list.split(",", -1)).map(Member::parse).toList();
    }

    private static String listOf(final Collection<Member> members) {
        return members.stream().map(Member::toString).collect(Collectors.joining(","));
    }
}
