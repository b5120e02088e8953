package io.balsa.etcd.flags;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The flags of etcd 3.4 to 3.6, and the three forms in which etcd itself reads them. Names have no leading dashes. */
final class EtcdFlags {
    /** Matches variables that hold a part of a command line, such as Debian's {@code DAEMON_ARGS}. */
    static final String ARGUMENT_VARIABLE = "(DAEMON_|ETCD_)?(EXTRA_)?(ARGS|OPTS|OPTIONS|FLAGS)";

    /** Matches the use of such a variable that has no value. It adds no flags. */
    static final String UNSET_ARGUMENTS = "\\$\\{?\\w*(ARGS|OPTS|OPTIONS|FLAGS)}?";

    static final String CONFIG_FILE = "config-file";

    private static final String PREFIX = "ETCD_";

    /** Flags that identify a server of etcd. */
    private static final Pattern TYPICAL = Pattern.compile(
            "(experimental-)?(listen-(peer|client|client-http|metrics)-urls|advertise-client-urls|wal-dir"
                    + "|initial-(advertise-peer-urls|cluster(-state|-token)?|election-tick-advance|corrupt-check)"
                    + "|auto-compaction-(mode|retention)|quota-backend-bytes|snapshot-(count|catchup-entries)"
                    + "|max-(wals|snapshots|txn-ops|request-bytes|learners)|election-timeout|pre-vote|strict-reconfig-check"
                    + "|backend-(batch-(interval|limit)|bbolt-freelist-type)|compaction-(batch-limit|sleep-interval)"
                    + "|(corrupt|downgrade)-check-time|compact-hash-check-(enabled|time)|watch-progress-notify-interval"
                    + "|enable-(v2|v2v3|grpc-gateway|lease-checkpoint(-persist)?)|v2-deprecation|force-new-cluster"
                    + "|unsafe-no-fsync|bootstrap-defrag-threshold-megabytes|stop-grpc-service-on-defrag|memory-mlock"
                    + "|txn-mode-write-with-shared-buffer|warning-(apply|unary-request)-duration|self-signed-cert-validity)");

    /** Flags whose names other programs use, too. */
    private static final Pattern COMMON = Pattern.compile(
            "(experimental-)?(name|data-dir|config-file|heartbeat-interval|feature-gates|metrics|cors|host-whitelist|debug"
                    + "|(peer-)?((client-)?(cert|key|crl)-file|trusted-ca-file|client-cert-auth|auto-tls"
                    + "|((client-)?cert-)?allowed-(cn|hostname)|skip-client-san-verification)|cipher-suites|tls-m(in|ax)-version"
                    + "|logger|log-(level|outputs?|format|package-levels|rotation-config-json)|auth-token-ttl|bcrypt-cost"
                    + "|enable-(pprof|log-rotation|distributed-tracing)|max-concurrent-streams|socket-reuse-(port|address)"
                    + "|distributed-tracing-(address|service-name|instance-id|sampling-rate)|raft-(read|write)-timeout"
                    + "|grpc-keepalive-(min-time|interval|timeout)|discovery-(srv|srv-name|fallback)|unsupported-arch"
                    + "|proxy(-(failure-wait|refresh-interval|(dial|read|write)-timeout))?)");

    /** The remaining flags. Their values can be secrets. */
    private static final Pattern SECRET = Pattern.compile("discovery(-[a-z-]+)?|auth-token");

    private EtcdFlags() {}

    static boolean isKnown(final String flag) {
        return isPrintable(flag) || SECRET.matcher(flag).matches();
    }

    static boolean hasTypical(final Map<String, String> flags) {
        return flags.keySet().stream().anyMatch(TYPICAL.asMatchPredicate());
    }

    /** Returns a flag for a message. The value of an unknown flag is hidden, because it can be a password. */
    static String describe(final String flag, final String value) {
        return "--" + flag + "="
                + (isPrintable(flag) && !flag.endsWith("token") ? value.replaceAll("(?s):.*@", ":...@") : "...");
    }

    private static boolean isPrintable(final String flag) {
        return TYPICAL.matcher(flag).matches() || COMMON.matcher(flag).matches();
    }

    /** Reads a command line. The name of the program may come first. */
    static Map<String, String> ofArguments(final List<String> words) {
        final Map<String, String> flags = new TreeMap<>();
        String last = "";
        boolean isOpen = false;
        for (final String word : words) {
            if (word.matches("(?s)--?[a-z][\\w-]*(=.*)?") && !(isOpen && last.matches(".*(password|token)"))) {
                final String[] parts = word.replaceFirst("--?", "").split("=", 2);
                last = parts[0];
                isOpen = parts.length == 1;
                put(flags, last, isOpen ? "true" : parts[1]);
            } else if (isOpen && !word.matches("(?s)--\\S+\\s.*")) {
                put(flags, last, word);
                isOpen = false;
            } else if (!flags.isEmpty() || !word.endsWith("etcd")) {
                throw new IllegalArgumentException("not a flag of etcd: "
                        + (last.isEmpty() ? "the first argument" : "the argument after --" + last)
                        + "; write each as --NAME=VALUE, without variables");
            }
        }
        return flags;
    }

    static Map<String, String> ofVariables(final Map<String, String> variables) {
        final Map<String, String> flags = new TreeMap<>();
        variables.forEach((name, value) -> {
            if (name.matches(PREFIX + "\\w+") && !name.matches(ARGUMENT_VARIABLE)) {
                put(
                        flags,
                        name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-'),
                        value);
            }
        });
        return flags;
    }

    /** Reads the file of {@code --config-file}. Returns no flags for the file of another program that has, for example, a {@code name}. */
    static Map<String, String> ofYaml(final YamlValue yaml) {
        final Map<String, String> flags = new TreeMap<>();
        yaml.fields().forEach((name, value) -> {
            if (name.endsWith("-transport-security")) {
                final String prefix = name.startsWith("peer-") ? "peer-" : "";
                value.fields().forEach((inner, each) -> put(flags, prefix + inner, String.join(",", each.texts())));
            } else if (value.fields().isEmpty()) {
                put(flags, name, String.join(",", value.texts()));
            } else {
                flags.put(name + ".*", "...");
            }
        });
        return hasTypical(flags)
                        || flags.keySet().containsAll(List.of("name", "data-dir"))
                        || flags.keySet().stream().allMatch(EtcdFlags::isKnown)
                ? flags
                : Map.of();
    }

    /** Adds a flag, without the passwords in its URLs. */
    private static void put(final Map<String, String> flags, final String flag, final String value) {
        if (isKnown(flag) && value.matches("(?s).*\\s(--[a-z]|[A-Z]+_\\w+=|[A-Z]{3,}=(?!http)).*")) {
            throw new IllegalArgumentException(
                    "the value of --" + flag + " contains another setting; check the quotes and the ends of the lines");
        }
        flags.put(flag, value.strip().replaceAll("://(?:(?!://).){0,256}@", "://"));
    }
}
