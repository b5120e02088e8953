package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.testing.Spin;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many clients can use all file descriptors of a process. */
class FileLimitTest {
    private final AtomicBoolean isReached = new AtomicBoolean();

    /** All nodes store that a change has taken effect, so all of them would stop at the same entry. */
    @Test
    void shouldChangeTheMembershipWhenNoFileCanBeOpened(@TempDir final Path directory) {
        try (LocalCluster cluster = new LocalCluster(
                directory,
                1,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.SEGMENT_BYTES, 1 << 20),
                nodeId -> limited(new FileDisk()))) {
            Spin.until(() -> cluster.doWork() >= 0 && cluster.leaderId() == 1);
            for (int cycle = 0; cycle < 10_000; cycle++) {
                cluster.doWork();
            }
            isReached.set(true);

            final CompletableFuture<Membership> changed =
                    cluster.node(1).changeMembership(MembershipChange.of(Operation.UPDATE, 1));
            Spin.until(() -> cluster.doWork() >= 0
                    && (changed.isDone() || cluster.node(1).failure() != null));

            assertThat(cluster.node(1).failure()).isNull();
            assertThat(changed).isCompleted();
        }
    }

    private Disk limited(final Disk disk) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (isReached.get() && method.getName().startsWith("open")) {
                        throw new FileSystemException(String.valueOf(arguments[0]), null, "Too many open files");
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
