package io.balsa.etcd.flags;

import io.balsa.node.Member;
import io.balsa.node.NodeSetting;
import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsMode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the flags of one etcd member. Each flag becomes a setting, or is named in a comment. */
final class FlagTranslation {
    /** Flags for parts of etcd that Balsa lacks, or for behaviour that it always has. */
    private static final Pattern NEEDLESS = Pattern.compile(
            "(experimental-)?(backend-.*|compaction-.*|enable-lease-checkpoint.*|.*defrag.*"
                    + "|initial-corrupt-check|corrupt-check-time|compact-hash-check-.*|txn-mode-.*|initial-election-tick-advance"
                    + "|pre-vote|strict-reconfig-check|metrics|max-(wals|snapshots)|v2-deprecation"
                    + "|discovery-fallback|proxy-.*|unsupported-arch|self-signed-cert-validity|peer-client-cert-auth"
                    + "|snapshot-(count|catchup-entries)|downgrade-check-time|max-learners|peer-skip-client-san-verification)");

    /** The same for the entries of {@code --feature-gates}, which replace experimental flags since etcd 3.6. */
    private static final Pattern NEEDLESS_GATE =
            Pattern.compile("(InitialCorruptCheck|CompactHashCheck|LeaseCheckpoint(Persist)?"
                    + "|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer)=.*|.*=false");

    /** A variable, a command or the placeholder of a template. */
    private static final Pattern UNRESOLVED = Pattern.compile("[$`]|\\{[{%]|<[%\\w]");

    /** Advice by the pattern of a flag. */
    private static final Map<String, String> ADVICE = Map.of(
            "(enable-)?log.*", "the node logs to standard error",
            "discovery.*", "list the members in --initial-cluster",
            ".*(crl-file|allowed-.*|host-whitelist)",
                    "Balsa does NOT apply this restriction; use an authority that signs only allowed certificates",
            "cipher-suites|tls-m..-version",
                    "use Java's properties jdk.tls.server.cipherSuites and jdk.tls.server.protocols",
            "auth-token.*|bcrypt-cost", "Balsa has its own tokens, which last twelve hours after their last use",
            "enable-v2.*", "Balsa serves only version 3 of the API",
            "wal-dir", "the log is in data.dir",
            "listen-client-http-urls", "etcd.port serves gRPC and JSON",
            "force-new-cluster", "use: balsa backup recover");

    private static final Pattern URL = Pattern.compile("(https?)://([^/:\\s]+|\\[[^/\\s]+]):(\\d{1,5})/?");
    private static final Pattern TIME = Pattern.compile("(\\d*\\.?\\d+)(ns|us|ms|s|m|h)");
    private static final Map<String, Double> SECONDS =
            Map.of("ns", 1e-9, "us", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3600.0);
    private static final long DEFAULT_QUOTA_BYTES = 2L << 30;
    private static final long MOST_REQUEST_BYTES = 7 << 20;

    /** kubeadm keeps etcd's authority here, and gives the certificate of kube-apiserver the name below. */
    private static final String KUBEADM_AUTHORITY = "/pki/etcd/ca.crt";

    private static final String KUBEADM_CLIENT = "kube-apiserver-etcd-client";

    private record Url(boolean isTls, String host, int port) {
        /** Looks up no name, because the node may run elsewhere. */
        boolean isLoopback() {
            return host.matches("(?i)localhost|127(\\.\\d+){3}|\\[::1]");
        }
    }

    /** The flags that are not translated yet. */
    private final Map<String, String> flags;

    private final List<String> lines = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /**
     * @param givenClusterId 0 to derive the id from the flags, so that members with different lists reject each other
     * @param portOffset distance from a member's peer port to its port for Balsa's own clients
     * @throws IllegalArgumentException if a flag has an invalid value; the message names it
     */
    FlagTranslation(
            final Map<String, String> given, final EtcdLaunch launch, final long givenClusterId, final int portOffset) {
        flags = new TreeMap<>(given);
        flags.values().removeIf(String::isEmpty);
        launch.warnings.stream().distinct().forEach(this::warn);
        // The name may be a variable, unless the members or the data directory depend on it.
        final String name = Objects.requireNonNullElse(flags.remove("name"), "default");
        final NavigableMap<String, Url> peers = peers(name);
        final Url own = peers.get(name);
        if (own == null) {
            throw new IllegalArgumentException("this member is not in --initial-cluster: --name=" + name + ", members="
                    + peers.keySet() + "; add the right --name after --");
        }
        final List<Member> members = new ArrayList<>();
        peers.values()
                .forEach(url -> members.add(new Member(members.size() + 1, url.host, url.port, url.port + portOffset)));
        final long derivedId =
                Integer.toUnsignedLong((take("initial-cluster-token", "etcd-cluster") + members).hashCode()) + 1;
        final long clusterId = givenClusterId == 0 ? derivedId : givenClusterId;
        final int nodeId = peers.headMap(name).size() + 1;
        lines.add("# Translated from the etcd member " + name + ". The node ids follow the order of the names: "
                + peers.keySet());
        warn(
                "compare members with 'etcdctl member list': etcd does not update --initial-cluster. All nodes need the same list");
        if (take("initial-cluster-state", "new").equals("existing")) {
            warn(
                    "these ids are for the move of a whole cluster; a node that joins a running Balsa cluster needs: balsa cluster join");
        }
        set("cluster.id", clusterId);
        set("node.id", nodeId);
        set("members", members.stream().map(Member::toString).collect(Collectors.joining(",")));
        set("data.dir", launch.paths.dataDirectory(take("data-dir", name + ".etcd"), this::warn));
        final List<Url> listening = urls("listen-peer-urls", "http://" + own.host + ":" + own.port);
        final Url bound = listening.stream()
                .filter(url -> url.host.equals(own.host))
                .findFirst()
                .orElse(listening.get(0));
        set("bind", bound.host + ":" + bound.port + ":" + (own.port + portOffset));
        final boolean isKubeadm = flags.getOrDefault("trusted-ca-file", "").endsWith(KUBEADM_AUTHORITY);
        final List<Url> clients = translateClients(own, members);
        final boolean isClientTls = clients.getFirst().isTls;
        // Also if etcd's peers had no TLS: the port for Balsa's own clients would offer the data without a certificate.
        if (own.isTls || isClientTls) {
            translatePeerTls(isClientTls, NodeCertificate.name(clusterId, nodeId));
            nameAdministrators(isKubeadm);
        } else if (!bound.isLoopback() || !clients.stream().allMatch(Url::isLoopback)) {
            // Only the operator knows who can reach the machine.
            warn("the node does not start with plain ports beyond loopback; turn on TLS, see docs/operate/security.md."
                    + " Or enable the next line, if only trusted machines can reach etcd.port and both ports in bind");
            lines.add("# " + NodeSetting.NETWORK_TRUSTED.key() + "=1");
        }
        if (members.size() == 1 && !own.isLoopback()) {
            warn("without imported data, a single member waits until you run: balsa cluster init --at "
                    + members.getFirst().clientAddress());
        }
        translateLimits();
        translateTimes();
        items(take("feature-gates", "")).forEach(gate -> explain("feature-gates", gate));
        flags.forEach(this::explain);
    }

    /** Returns the lines of a properties file. */
    List<String> lines() {
        return lines.stream()
                .map(line -> line.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r"))
                .toList();
    }

    /** Returns what the operator must look at. The lines contain the same as comments. */
    List<String> warnings() {
        return warnings;
    }

    private NavigableMap<String, Url> peers(final String name) {
        final String ownUrls = "initial-advertise-peer-urls";
        final NavigableMap<String, Url> peers = new TreeMap<>();
        if (!flags.containsKey("initial-cluster")) {
            if (!flags.containsKey(ownUrls)) {
                warn(
                        "found no peer address, so this is a single member on localhost; otherwise add: -- --initial-cluster LIST");
            }
            peers.put(name, urls(ownUrls, "http://localhost:2380").get(0));
        }
        flags.remove(ownUrls);
        final String list = take("initial-cluster", "");
        for (final String entry : items(list)) {
            final String[] parts = entry.split("=", 2);
            if (parts.length != 2) {
                throw bad("initial-cluster", list, "NAME=URL,NAME=URL");
            }
            if (peers.putIfAbsent(parts[0], url("initial-cluster", parts[1])) != null) {
                warn("not translated: " + entry + " in --initial-cluster; a member has one address");
            }
        }
        return peers;
    }

    /** Returns the addresses of the port for clients. They have one scheme. */
    private List<Url> translateClients(final Url own, final List<Member> members) {
        final List<Url> listening = urls("listen-client-urls", "http://localhost:2379");
        final Url main = listening.stream().filter(Url::isTls).findFirst().orElse(listening.get(0));
        final Predicate<Url> fits = url -> url.isTls == main.isTls && url.port == main.port;
        final List<String> hosts =
                listening.stream().filter(fits).map(Url::host).distinct().toList();
        set("etcd.port", main.port);
        set("etcd.bind", String.join(",", hosts));
        listening.stream()
                .filter(fits.negate())
                .forEach(url -> warn("not translated: " + url.host + ":" + url.port
                        + " in --listen-client-urls; all addresses have one port and one scheme"));
        final List<Url> advertised = urls("advertise-client-urls", "http://" + own.host + ":" + main.port);
        if (members.size() == 1) {
            set("etcd.addresses", "1=" + advertised.get(0).host + ":" + advertised.get(0).port);
        } else if (advertised.stream().noneMatch(url -> url.host.equals(own.host) && url.port == main.port)
                || members.stream().map(Member::host).distinct().count() < members.size()) {
            warn(
                    "not translated: --advertise-client-urls; list the addresses of all members: etcd.addresses=1=HOST:PORT,2=HOST:PORT");
        }
        if (flags.containsKey("enable-grpc-gateway") && !isOn("enable-grpc-gateway")) {
            warn("not translated: --enable-grpc-gateway=false; etcd.port always serves gRPC and JSON");
        }
        if (flags.containsKey("listen-metrics-urls")) {
            set("etcd.metrics.urls", String.join(",", items(take("listen-metrics-urls", ""))));
        }
        if (main.isTls) {
            require("cert-file", "etcd.tls.certificate");
            require("key-file", "etcd.tls.key");
            // etcd requires client certificates with either flag.
            final boolean namesUsers = isOn("client-cert-auth");
            if (namesUsers || flags.containsKey("trusted-ca-file")) {
                require("trusted-ca-file", "etcd.tls.authorities");
                if (!namesUsers) {
                    warn(
                            "unlike in etcd without --client-cert-auth, a client certificate names its user, who needs no password");
                }
            } else {
                warn("unlike in etcd, each client needs a login, or a certificate from tls.authorities");
            }
        }
        return listening.stream().filter(fits).toList();
    }

    private void translatePeerTls(final boolean isClientTls, final String nodeName) {
        set("tls.mode", TlsMode.REQUIRED);
        warn("tls.certificate needs the subject alternative name URI:" + nodeName + "; see docs/operate/security.md");
        require("peer-cert-file", "tls.certificate");
        require("peer-key-file", "tls.key");
        require("peer-trusted-ca-file", "tls.authorities");
        if (!isClientTls) {
            warn("a node that requires TLS has no plain port; set etcd.tls.certificate and etcd.tls.key."
                    + " In a trusted network, you can set tls.mode=OPTIONAL and network.trusted=1 instead");
        }
    }

    /** Without its compactions, the history of Kubernetes would fill the store. */
    private void nameAdministrators(final boolean isKubeadm) {
        warn("only root and the certificates in admin.users may compact, save snapshots and change members;"
                + " list the common names of the clients that do so, such as that of kube-apiserver");
        if (isKubeadm) {
            set("admin.users", KUBEADM_CLIENT);
        } else {
            lines.add("# admin.users=");
        }
    }

    private void translateLimits() {
        final long given = number("quota-backend-bytes");
        final long quotaBytes = given == 0 ? DEFAULT_QUOTA_BYTES : given;
        setPositive("etcd.quota.bytes", quotaBytes);
        if (quotaBytes > DEFAULT_QUOTA_BYTES) {
            warn("all data is in memory; for this quota, put -XX:MaxDirectMemorySize=" + (quotaBytes >> 19)
                    + "m into BALSA_NODE_FLAGS");
        }
        final long requestBytes = number("max-request-bytes");
        setPositive("etcd.max.request.bytes", Math.min(requestBytes, MOST_REQUEST_BYTES));
        if (requestBytes > MOST_REQUEST_BYTES) {
            warn("lowered to Balsa's maximum: --max-request-bytes=" + requestBytes);
        }
        copy("max-txn-ops", "etcd.max.txn.operations");
        if (isOn("unsafe-no-fsync")) {
            set("sync.policy", "NEVER");
        }
    }

    private void translateTimes() {
        final long heartbeatMs = number("heartbeat-interval");
        final long electionMs = number("election-timeout");
        if (heartbeatMs > 0 || electionMs > 0) {
            final long tickMs = NodeSetting.TICK_MS.defaultValue();
            set(NodeSetting.HEARTBEAT_TICKS.key(), Math.max(1, (heartbeatMs > 0 ? heartbeatMs : 100) / tickMs));
            set(NodeSetting.ELECTION_TICKS.key(), Math.max(2, (electionMs > 0 ? electionMs : 1000) / tickMs));
        }
        final String progress = "watch-progress-notify-interval";
        final long experimentalS = seconds("experimental-" + progress, "ns");
        setPositive("etcd.watch.progress.s", flags.containsKey(progress) ? seconds(progress, "ns") : experimentalS);
        final String mode = take("auto-compaction-mode", "periodic");
        switch (mode) {
            case "periodic" -> setPositive("etcd.compaction.keep.s", seconds("auto-compaction-retention", "h"));
            case "revision" -> setPositive("etcd.compaction.keep.revisions", number("auto-compaction-retention"));
            default -> throw bad("auto-compaction-mode", mode, "periodic or revision");
        }
    }

    private void explain(final String flag, final String value) {
        final String text = EtcdFlags.describe(flag, value);
        if (NEEDLESS.matcher(flag).matches()
                || value.matches("false|off")
                || (flag.equals("feature-gates") && NEEDLESS_GATE.matcher(value).matches())) {
            lines.add("# Not needed: " + text);
        } else {
            warn("not translated: " + text + "; "
                    + ADVICE.entrySet().stream()
                            .filter(advice -> flag.matches(advice.getKey()))
                            .map(Map.Entry::getValue)
                            .findFirst()
                            .orElse(
                                    EtcdFlags.isKnown(flag)
                                            ? "Balsa has no such setting"
                                            : "etcd 3.4 to 3.6 have no such flag"));
        }
    }

    private String take(final String flag, final String defaultValue) {
        final String value = Objects.requireNonNullElse(flags.remove(flag), defaultValue);
        if (value.equals("true") && flag.matches(".*-(dir|file|urls|cluster|token)")) {
            throw bad(flag, "", "a value after it");
        }
        if (UNRESOLVED.matcher(value).find()) {
            throw bad(flag, value, "its value without variables, in the file or after --");
        }
        return value;
    }

    private boolean isOn(final String flag) {
        final String value = take(flag, "false");
        if (!value.matches("(?i)true|t|1|false|f|0")) {
            throw bad(flag, value, "true or false");
        }
        return value.matches("(?i)true|t|1");
    }

    private long number(final String flag) {
        final String value = take(flag, "0");
        try {
            return new BigDecimal(value).longValueExact();
        } catch (final NumberFormatException | ArithmeticException e) {
            throw bad(flag, value, "a whole number");
        }
    }

    /** Reads a time such as {@code 1h30m}, rounded up. {@code unit} applies to a bare number. */
    private long seconds(final String flag, final String unit) {
        final String value = take(flag, "0");
        final Matcher parts = TIME.matcher(value.matches("\\d+") ? value + unit : value);
        if (!parts.replaceAll("").isEmpty()) {
            throw bad(flag, value, "a time such as 1h30m");
        }
        final double seconds = parts.reset()
                .results()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * SECONDS.getOrDefault(part.group(2), 0.0))
                .sum();
        return (Math.round(seconds * 1000) + 999) / 1000;
    }

    private List<Url> urls(final String flag, final String defaultValue) {
        final List<Url> urls = new ArrayList<>();
        for (final String text : items(take(flag, defaultValue))) {
            if (text.startsWith("unix")) {
                warn("not translated: " + text + " in --" + flag + "; Balsa listens only on TCP");
            } else {
                urls.add(url(flag, text));
            }
        }
        return urls.isEmpty() ? List.of(url(flag, defaultValue)) : urls;
    }

    private static List<String> items(final String list) {
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static Url url(final String flag, final String text) {
        final Matcher parts = URL.matcher(text.strip());
        if (!parts.matches()) {
            throw bad(flag, text, "http://HOST:PORT or https://HOST:PORT");
        }
        return new Url(parts.group(1).equals("https"), parts.group(2), Integer.parseInt(parts.group(3)));
    }

    private void copy(final String flag, final String key) {
        if (flags.containsKey(flag)) {
            set(key, take(flag, ""));
        }
    }

    /** Without the flag, the setting is empty. The node then does not start, instead of running with less protection. */
    private void require(final String flag, final String key) {
        if (!flags.containsKey(flag)) {
            warn("the node needs " + key + ", but etcd has no --" + flag + "; name a PEM file");
        }
        set(key, take(flag, ""));
    }

    private void setPositive(final String key, final long value) {
        if (value > 0) {
            set(key, value);
        }
    }

    private void set(final String key, final Object value) {
        lines.add(key + "=" + value);
    }

    private void warn(final String text) {
        lines.add("# CHECK: " + text);
        warnings.add(text);
    }

    private static IllegalArgumentException bad(final String flag, final String value, final String expected) {
        return new IllegalArgumentException(
                "bad flag of etcd: " + EtcdFlags.describe(flag, value) + "; write " + expected);
    }
}
