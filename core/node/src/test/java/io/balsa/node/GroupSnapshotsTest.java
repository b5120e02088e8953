package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many groups share the snapshot thread of each host. */
@Thorough
class GroupSnapshotsTest {
    private static final int GROUPS = 30;
    private static final int UNLOADABLE = 7;
    private static final int MOST_WRITES = 4;
    private static final int STATE_BYTES = 20_000;

    private final AtomicInteger openViews = new AtomicInteger();
    private final AtomicInteger mostViews = new AtomicInteger();
    private final Set<Integer> loaded = ConcurrentHashMap.newKeySet();
    private volatile int endlessBelowId;

    @TempDir
    private Path root;

    @Test
    void shouldCatchUpAllGroupsWhenOneCannotLoadItsSnapshot() {
        try (TestHosts hosts = start(3)) {
            hosts.create(IntStream.range(0, GROUPS), 1, 2, 3);
            IntStream.range(0, GROUPS).forEach(hosts::leader);
            hosts.kill(3);
            send(hosts, 0, GROUPS);
            Spin.until(() -> IntStream.range(0, 2 * GROUPS)
                    .allMatch(i -> hosts.host(1 + i % 2).group(i / 2).status().firstIndex() > 10));

            final RaftHost late = hosts.start(3);

            Spin.until(() -> loaded.size() == GROUPS - 1);
            Spin.until(() -> late.group(UNLOADABLE).failure() != null);
            assertThat(late.group(UNLOADABLE).failure()).hasMessageContaining("could not be loaded");
            assertThat(mostViews).hasValueBetween(1, MOST_WRITES);
        }
        assertThat(openViews).hasValue(0);
    }

    @Test
    void shouldPassThePermitOnWhenAGroupIsRemovedWhileItWrites() {
        endlessBelowId = MOST_WRITES;
        try (TestHosts hosts = start(1)) {
            hosts.create(IntStream.range(0, GROUPS), 1);
            send(hosts, 0, MOST_WRITES);
            Spin.until(() -> openViews.get() == MOST_WRITES);
            send(hosts, MOST_WRITES, GROUPS);

            Spin.join(hosts.host(1).remove(MOST_WRITES));
            Spin.join(hosts.host(1).remove(0));

            Spin.until(() -> IntStream.range(MOST_WRITES + 1, GROUPS)
                    .allMatch(id -> hosts.host(1).group(id).status().snapshotIndex() > 0));
            assertThat(mostViews).hasValue(MOST_WRITES);
        }
        assertThat(openViews).hasValue(0);
    }

    private TestHosts start(final int count) {
        return new TestHosts(
                root,
                count,
                Machine::new,
                config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 20)
                        .set(NodeSetting.SNAPSHOT_RETAINED, 1)
                        .set(NodeSetting.SNAPSHOT_CHUNK_BYTES, 4096)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0));
    }

    private static void send(final TestHosts hosts, final int fromId, final int untilId) {
        IntStream.range(50 * fromId, 50 * untilId)
                .mapToObj(i -> hosts.host(1).group(i / 50).submit(new byte[8]))
                .toList()
                .forEach(Spin::join);
    }

    private final class Machine implements StateMachine {
        private final UnsafeBuffer state = new UnsafeBuffer(new byte[STATE_BYTES]);
        private final int groupId;

        /** Only the views on host 1 are counted. */
        private final int weight;

        Machine(final int hostId, final int groupId) {
            this.groupId = groupId;
            weight = hostId == 1 ? 1 : 0;
            state.putInt(0, groupId);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            mostViews.accumulateAndGet(openViews.addAndGet(weight), Math::max);
            return new StateSnapshot() {
                @Override
                public boolean write(final SnapshotSink sink) throws IOException {
                    sink.write(state, 0, groupId < endlessBelowId ? 1 : STATE_BYTES);
                    return groupId < endlessBelowId;
                }

                @Override
                public void close() {
                    openViews.addAndGet(-weight);
                }
            };
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            source.read(state, 0, STATE_BYTES);
            assertThat(state.getInt(0)).isEqualTo(groupId).isNotEqualTo(UNLOADABLE);
            loaded.add(groupId);
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void close() {}
    }
}
