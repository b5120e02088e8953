package io.balsa.kv.tools;

import io.balsa.consensus.membership.Membership;
import io.balsa.monitoring.Logs;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.tools.PropertyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A file in the folder of a node, beside its data, which says that the cluster has got a later member. The cluster command then starts the
 * node with {@link NodeSetting#CLUSTER_EXISTS}. The node also writes the file itself, because a member may join from another folder.
 */
public record GrowthMark(Path nodeFolder) {
    /** System property: the folder of a node that must write the mark. */
    public static final String PROPERTY = "balsa.node.folder";

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private Path file() {
        return nodeFolder.resolve("grown");
    }

    public boolean isSet() {
        return Files.exists(file());
    }

    public void set() throws IOException {
        if (!isSet()) {
            PropertyFiles.store(
                    file(), "# The cluster has grown, so this node starts with cluster.exists=1.\n", new Properties());
        }
    }

    public void clear() throws IOException {
        Files.deleteIfExists(file());
    }

    /** Sets the mark as soon as a node has a later member, if the cluster command has started this process. */
    public static void watch(final RaftNode node) {
        final String folder = System.getProperty(PROPERTY);
        if (folder != null) {
            final Thread thread =
                    new Thread(() -> new GrowthMark(Path.of(folder)).setWhenGrown(node), "balsa-growth-watch");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void setWhenGrown(final RaftNode node) {
        final int[] firstIds = node.config().firstMembers();
        while (!hasOthers(node.status().membership(), firstIds)) {
            LockSupport.parkNanos(PAUSE_NS);
        }
        try {
            set();
        } catch (final IOException e) {
            Logs.named("io.balsa.node")
                    .log(
                            System.Logger.Level.WARNING,
                            "the growth of the cluster cannot be recorded: file=" + file() + ", cause=" + e);
        }
    }

    private static boolean hasOthers(final Membership members, final int[] firstIds) {
        for (int slot = 0; slot < members.memberCount(); slot++) {
            if (Arrays.binarySearch(firstIds, members.memberAt(slot)) < 0) {
                return true;
            }
        }
        return false;
    }
}
