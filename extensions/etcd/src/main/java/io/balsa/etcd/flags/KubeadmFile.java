package io.balsa.etcd.flags;

import io.balsa.disk.PathText;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the flags that kubeadm gives to etcd from its {@code ClusterConfiguration} and {@code InitConfiguration}. */
final class KubeadmFile {
    private static final String CLUSTER = "ClusterConfiguration";
    private static final String PEER_URLS = "initial-advertise-peer-urls";
    private static final String NO_ADDRESS = "[\\[\\]0.:]*";
    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    private KubeadmFile() {}

    static boolean matches(final List<YamlValue> documents) {
        return cluster(documents).exists()
                || find(documents, "InitConfiguration").exists();
    }

    /** @param overrides the flags of the command line, which can give the name and the address of the member */
    static EtcdLaunch read(final List<YamlValue> documents, final Map<String, String> overrides) {
        final YamlValue cluster = cluster(documents);
        if (cluster.at("etcd", "external").exists()) {
            throw new IllegalArgumentException(
                    "kubeadm does not start this etcd: found=etcd.external; translate the unit or the pod on each machine of etcd");
        }
        final YamlValue local = cluster.at("etcd", "local");
        final String data = orDefault(local.at("dataDir"), "/var/lib/etcd");
        final EtcdLaunch launch = new EtcdLaunch();
        launch.paths.enterContainer("/");
        launch.paths.mountHostPath(data, PathText.parse(data));
        launch.variables.putAll(local.at("extraEnvs").pairs(name -> "$(" + name + ")"));
        launch.arguments.add("--data-dir=" + data);
        local.at("extraArgs")
                .pairs(name -> "")
                .forEach((name, value) -> launch.arguments.add("--" + name + "=" + value));
        final YamlValue init = find(documents, "InitConfiguration");
        launch.defaults.put("name", init.at("nodeRegistration", "name").text());
        final Map<String, String> given = launch.flags();
        given.putAll(overrides);
        addAddresses(launch.defaults, host(init, given));
        addCertificates(launch.defaults, orDefault(cluster.at("certificatesDir"), "/etc/kubernetes/pki") + "/etcd/");
        launch.warnings.add(
                "kubeadm's configuration lacks patches, later edits and members that have joined; compare with "
                        + MANIFEST);
        return launch;
    }

    private static String orDefault(final YamlValue value, final String ifEmpty) {
        return value.text().isEmpty() ? ifEmpty : value.text();
    }

    /** Finds the document, also within the ConfigMap {@code kubeadm-config}. */
    private static YamlValue cluster(final List<YamlValue> documents) {
        final String stored = find(documents, "ConfigMap").at("data", CLUSTER).text();
        return find(stored.isEmpty() ? documents : YamlValue.documents(stored), CLUSTER);
    }

    private static YamlValue find(final List<YamlValue> documents, final String kind) {
        return documents.stream()
                .filter(document -> document.at("kind").text().equals(kind))
                .findFirst()
                .orElse(new YamlValue(null));
    }

    private static String host(final YamlValue init, final Map<String, String> given) {
        final String name = given.getOrDefault("name", "");
        final String urls =
                name + "=" + given.getOrDefault(PEER_URLS, "") + "," + given.getOrDefault("initial-cluster", "") + ","
                        + name + "=" + given.getOrDefault("listen-peer-urls", "");
        final Matcher own = Pattern.compile("(?:^|,)\\s*" + Pattern.quote(name) + "=https?://([^,]+):\\d")
                .matcher(urls);
        if (own.find() && !own.group(1).matches(NO_ADDRESS)) {
            return own.group(1);
        }
        final String address = init.at("localAPIEndpoint", "advertiseAddress").text();
        if (address.matches(NO_ADDRESS)) {
            throw new IllegalArgumentException(
                    "the address of this member is missing: localAPIEndpoint.advertiseAddress; translate " + MANIFEST
                            + ", or add: -- --name NAME --initial-cluster NAME=https://HOST:2380,...");
        }
        return address.contains(":") ? "[" + address + "]" : address;
    }

    private static void addAddresses(final Map<String, String> flags, final String host) {
        final String loopback = host.startsWith("[") ? "[::1]" : "127.0.0.1";
        flags.put(PEER_URLS, "https://" + host + ":2380");
        flags.put("listen-client-urls", "https://" + loopback + ":2379,https://" + host + ":2379");
        flags.put("listen-metrics-urls", "http://" + loopback + ":2381");
        flags.put("experimental-watch-progress-notify-interval", "5s");
    }

    private static void addCertificates(final Map<String, String> flags, final String folder) {
        Map.of("", "server", "peer-", "peer").forEach((prefix, file) -> {
            flags.put(prefix + "cert-file", folder + file + ".crt");
            flags.put(prefix + "key-file", folder + file + ".key");
            flags.put(prefix + "trusted-ca-file", folder + "ca.crt");
            flags.put(prefix + "client-cert-auth", "true");
        });
    }
}
