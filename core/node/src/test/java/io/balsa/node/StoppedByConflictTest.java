package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.consensus.InvariantViolation;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Folders;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * While one member is paused, the other two start from old copies and write another log. The member then stops, and a supervisor restarts
 * it. It has the last copy of acknowledged commands, and must keep them.
 */
@Slow
class StoppedByConflictTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final int GROUP = 1;
    private static final int ACKNOWLEDGED = 10;
    private static final String PROCEDURE = "docs/operate/failures.md#an-old-copy-of-a-disk";

    /** The other log is longer, so its members do not notice their loss. */
    private static final int RIVALS = 30;

    @TempDir
    private Path root;

    @TempDir
    private Path copies;

    private final CompletableFuture<Void> paused = new CompletableFuture<>();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheCommittedEntriesOfANode(final boolean isTermForgotten) throws IOException {
        try (LocalCluster cluster = new LocalCluster(root, 3, ThreadingMode.INVOKER)) {
            write(cluster, 0, 1);
            Folders.copy(root, copies.resolve("all"));
            if (isTermForgotten) {
                ALL.forEach(cluster::stop);
                ALL.forEach(cluster::start);
            }
            final int keptId = write(cluster, 0, ACKNOWLEDGED) % 3 + 1;
            final List<Integer> others = without(keptId);
            others.forEach(cluster::stop);
            Folders.copy(root, copies.resolve("newest"));
            putBack("all", "node-", others);
            others.forEach(cluster::start);
            // After a split vote, the paused node may have the later term. The others would then follow it.
            while (cluster.node(write(cluster, keptId, RIVALS)).status().term()
                    < cluster.node(keptId).status().term()) {
                others.forEach(cluster::stop);
                others.forEach(cluster::start);
            }
            run(cluster, 0, () -> cluster.node(keptId).failure() != null);

            assertThat(cluster.node(keptId).failure()).hasCauseInstanceOf(InvariantViolation.class);
            final Path mark = root.resolve("node-" + keptId).resolve("conflict");
            assertThat(mark).content().contains(PROCEDURE);
            ALL.forEach(cluster::stop);
            assertThatThrownBy(() -> cluster.start(keptId)).hasMessageContainingAll(mark.toString(), PROCEDURE);

            putBack("newest", "node-", others);
            Files.delete(mark);
            ALL.forEach(cluster::start);
            run(
                    cluster,
                    0,
                    () -> ALL.stream().allMatch(id -> cluster.machine(id).count() == ACKNOWLEDGED));
        }
    }

    @Test
    @Thorough
    void shouldKeepTheCommittedEntriesOfAReplicaOnAHost() throws IOException {
        try (TestHosts hosts = new TestHosts(root, 3, (hostId, groupId) -> new Pausing(), config -> config)) {
            hosts.create(IntStream.of(GROUP), 1, 2, 3);
            write(hosts, ALL, 1);
            ALL.forEach(hosts::kill);
            Folders.copy(root, copies.resolve("all"));
            ALL.forEach(hosts::start);
            final long keptIndex = write(hosts, ALL, ACKNOWLEDGED);
            final int keptId = hosts.leader(GROUP).status().leaderId() % 3 + 1;
            final List<Integer> others = without(keptId);
            try {
                final CompletableFuture<byte[]> unused =
                        hosts.host(keptId).group(GROUP).query(new byte[1], ReadMode.LOCAL);
                Spin.join(paused);
                others.forEach(hosts::kill);
                putBack("all", "host-", others);
                others.forEach(hosts::start);
                while (hosts.leader(GROUP).status().term()
                        < hosts.host(keptId).group(GROUP).status().term()) {
                    others.forEach(hosts::kill);
                    others.forEach(hosts::start);
                }
                write(hosts, others, RIVALS);
            } finally {
                resumed.complete(null);
            }
            Spin.until(() -> hosts.host(keptId).group(GROUP).failure() != null);

            assertThat(hosts.host(keptId).group(GROUP).failure()).hasMessageContaining(PROCEDURE);
            ALL.forEach(hosts::kill);
            final RaftGroup kept = hosts.start(keptId).group(GROUP);
            Spin.until(() -> kept.failure() != null || kept.status().appliedIndex() > keptIndex);

            assertThat(kept.failure()).hasMessageContaining(PROCEDURE);
        }
    }

    private static List<Integer> without(final int memberId) {
        return ALL.stream().filter(id -> id != memberId).toList();
    }

    private void putBack(final String copy, final String prefix, final List<Integer> ids) throws IOException {
        for (final int id : ids) {
            IoUtil.delete(root.resolve(prefix + id).toFile(), false);
            Files.move(copies.resolve(copy).resolve(prefix + id), root.resolve(prefix + id));
        }
    }

    /** Writes until the nodes have applied a number of commands in all. Returns the leader. */
    private static int write(final LocalCluster cluster, final int pausedId, final int total) {
        run(cluster, pausedId, () -> cluster.leaderId() != 0);
        final int leaderId = cluster.leaderId();
        final RaftNode leader = cluster.node(leaderId);
        run(cluster, pausedId, () -> leader.appliedIndex() == leader.status().lastIndex());
        while (cluster.machine(leaderId).count() < total) {
            run(cluster, pausedId, leader.submit(new byte[Long.BYTES])::isDone);
        }
        run(
                cluster,
                pausedId,
                () -> without(pausedId).stream()
                        .allMatch(id -> cluster.machine(id).count() == total));
        return leaderId;
    }

    /** Returns the index that the given hosts have applied afterwards. */
    private static long write(final TestHosts hosts, final List<Integer> ids, final int count) {
        final RaftGroup leader = hosts.leader(GROUP);
        IntStream.range(0, count).forEach(i -> Spin.join(leader.submit(new byte[1])));
        final long index = leader.status().lastIndex();
        Spin.until(() ->
                ids.stream().allMatch(id -> hosts.host(id).group(GROUP).status().appliedIndex() >= index));
        return index;
    }

    private static void run(final LocalCluster cluster, final int pausedId, final BooleanSupplier isDone) {
        Spin.until(() -> cluster.doWorkWithout(pausedId) >= 0 && isDone.getAsBoolean());
    }

    /** A query pauses the loop of the host. */
    private final class Pausing implements StateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            paused.complete(null);
            resumed.join();
        }

        @Override
        public void close() {}
    }
}
