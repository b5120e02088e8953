package io.balsa.bench.compare;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.build.BuildDigest;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/**
 * One side of a {@link LoadComparison}: a build, with a profile and a JDK.
 *
 * @param build the name, label and commit of this side; the digest of its jar identifies it when a comparison is continued
 * @param cluster the nodes; their class path must contain this suite, which sends the load
 */
public record LoadArm(Arm build, ClusterSpec cluster) {
    /**
     * Returns a build of Balsa with today's harness. The harness comes first on the class path, so that both sides send the same load.
     * Today's jar comes last, for libraries that an older build lacks.
     *
     * @param java the program {@code java}; empty for this JDK
     */
    public static LoadArm of(final Arm build, final Profile profile, final String java, final Path ownJar)
            throws IOException {
        final ClusterSpec cluster = ClusterSpec.of(profile);
        final List<Path> classPath =
                List.of(Harness.copy(List.of(ownJar), ownJar.resolveSibling("")), build.jar(), ownJar);
        return new LoadArm(
                build, cluster.withProgram(cluster.program().withJava(java).withClassPath(classPath)));
    }

    /** Returns a line that is equal only for the same build with the same settings. */
    String identity() throws IOException {
        return List.of(
                        BuildDigest.of(build.jar()),
                        cluster.program().java(),
                        cluster.nodes().jvmArguments(),
                        new TreeMap<>(cluster.nodes().nodeProperties()),
                        cluster.topology().describe())
                + "\n";
    }
}
