package io.balsa.bench.tls;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.kv.tools.NodeProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** How all connections of a cluster and of its client are encrypted. */
public enum Encryption {
    /** No encryption. */
    PLAIN("plain"),
    /** TLS 1.3 with the provider of the JDK. */
    JDK("TLS, JDK"),
    /** TLS 1.3 with {@link Conscrypt}. */
    CONSCRYPT("TLS, Conscrypt");

    private final String label;

    Encryption(final String label) {
        this.label = label;
    }

    /** Returns a cluster with this encryption. Its output goes into a new directory below {@code logs}. */
    public ClusterArm arm(final ClusterSpec plain, final Path logs) throws IOException {
        final String name = name().toLowerCase(Locale.ROOT);
        final Path own = Files.createDirectories(logs.resolve(name));
        final List<String> provider = this == CONSCRYPT ? List.of(Conscrypt.jvmFlag(own)) : List.of();
        final List<String> flags = new ArrayList<>(plain.nodes().jvmArguments());
        flags.addAll(provider);
        final NodeProfile nodes = new NodeProfile(flags, plain.nodes().nodeProperties());
        return new ClusterArm(name, plain.withNodes(nodes).withTls(this != PLAIN), provider, own);
    }

    /** Returns the encryption of the arm with this name. */
    public static Encryption ofArm(final String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    /** Returns the name that tables show. */
    public String label() {
        return label;
    }
}
