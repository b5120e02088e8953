package io.balsa.node.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.pool.BufferPool;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TurnsTest {
    private static final int ELECTION_TICKS = 40;

    private final GroupReplicas loop = new GroupReplicas(
            NodeConfig.builder()
                    .clusterId(1)
                    .nodeId(1)
                    .members(new Member(1, "127.0.0.1", 1, 2))
                    .dataDirectory(Path.of("unused"))
                    .set(NodeSetting.ELECTION_TICKS, ELECTION_TICKS)
                    .build(),
            () -> 0,
            () -> {});
    private final ReadyList ready = loop.ready();
    private final TickList ticks = loop.ticks();

    private List<Slot> slots(final int count) {
        return Stream.generate(loop::newSlot).limit(count).toList();
    }

    private List<Slot> tick() {
        ticks.beginTick(0);
        return Stream.generate(ticks::nextDue).takeWhile(Objects::nonNull).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 129, 5000})
    void shouldVisitAwakeReplicasInTime(final int count) {

        final List<Slot> slots = slots(count);
        final Map<Slot, Long> visitedAt = new HashMap<>();
        slots.forEach(ticks::wake);
        long longestGap = 0;

        for (int round = 0; round < 60; round++) {

            final List<Slot> due = tick();
            assertThat(due).hasSizeLessThanOrEqualTo(Math.max(128, count / 10));
            for (final Slot slot : due) {
                longestGap = Math.max(longestGap, slot.ticks() - visitedAt.getOrDefault(slot, 0L));
                visitedAt.put(slot, slot.ticks());
                ticks.schedule(slot, round > 30 ? AlarmWheel.NEVER : 0, true, true);
            }
        }

        assertThat(longestGap).isLessThan(ELECTION_TICKS / 2);
        assertThat(ticks.quietTicks()).isGreaterThan(ELECTION_TICKS / 4);
        assertThat(ticks.awakeCount()).isZero();
    }

    @Test
    void shouldCountMissedTicksForTimersButNotForTimeouts() {
        final List<Slot> slots = slots(2);
        ticks.schedule(slots.get(0), 2, true, true);
        ticks.schedule(slots.get(1), 2, false, true);

        ticks.beginTick(100);
        assertThat(tick()).containsExactly(slots.get(0));
        assertThat(tick()).containsExactly(slots.get(1));
    }

    @Test
    void shouldVisitABusyReplicaAtItsEarliestAlarm() {
        final List<Slot> slots = slots(2);
        for (final long restTicks : new long[] {9, 2, 5}) {
            slots.forEach(slot -> ticks.schedule(slot, restTicks, true, false));
        }
        ticks.remove(slots.get(1));

        assertThat(ticks.quietTicks()).isEqualTo(2);
        assertThat(List.of(tick(), tick(), tick())).containsExactly(List.of(), List.of(), slots.subList(0, 1));
    }

    @Test
    void shouldNotDelayAHeartbeatBehindAFloodOfOtherAlarms() {
        final List<Slot> waiting = new ArrayList<>(slots(20_000));
        final Slot leader = slots(1).get(0);
        waiting.forEach(slot -> ticks.schedule(slot, 1, true, true));
        ticks.schedule(leader, 2, true, false);
        ticks.remove(waiting.remove(0));
        final List<Slot> visited = new ArrayList<>();

        IntStream.range(0, ELECTION_TICKS / 2).forEach(i -> visited.addAll(tick()));
        assertThat(visited.indexOf(leader)).isNotNegative();
        assertThat(visited.size()).isLessThan(waiting.size() / 2);

        while (ticks.quietTicks() == 0) {
            visited.addAll(tick());
        }
        assertThat(visited.size()).isEqualTo(waiting.size() + 1);
    }

    @Test
    void shouldRingEachAlarmOnceAndOnTime() {
        final Random random = new Random(1);
        final AlarmWheel wheel = new AlarmWheel();
        final List<Slot> slots = slots(50);
        final Map<Slot, Long> model = new HashMap<>();

        for (long tick = 0; tick < 100_000; tick += random.nextInt(100) == 0 ? 3000 : 1) {
            final long now = tick;
            for (Slot slot = wheel.poll(now); slot != null; slot = wheel.poll(now)) {
                assertThat(model.remove(slot)).isLessThanOrEqualTo(now);
            }
            final Slot removed = slots.get(random.nextInt(slots.size()));
            wheel.remove(removed);
            model.remove(removed);
            final Slot moved = slots.get(random.nextInt(slots.size()));
            model.put(moved, now + 1 + random.nextInt(20) + 2048L * random.nextInt(3));
            wheel.set(moved, model.get(moved));
            assertThat(model.values()).allMatch(due -> due > now && due >= wheel.quietUntil(now + 10));
        }
    }

    @Test
    void shouldServeFirstTheReplicasForWhichNoTimeWasLeft() {
        final List<Slot> slots = slots(3);
        slots.forEach(Slot::markReady);
        slots.get(0).wakeUp();
        slots.get(0).wakeUp();

        ready.endCycle(2);
        ready.takeInWoken();

        assertThat(IntStream.range(0, ready.size()).mapToObj(ready::get)).containsExactly(slots.get(2), slots.get(0));
    }

    @Test
    void shouldKeepWaitingRecordsInOrderAndReturnTheirMemory() {
        final Random random = new Random(1);
        final BufferPool pool = new BufferPool(1);
        final RecordQueue queue = new RecordQueue(pool);
        final Queue<byte[]> model = new ArrayDeque<>();

        for (int step = 0; step < 2000 || !model.isEmpty(); step++) {
            if (step < 2000 && (model.isEmpty() || random.nextBoolean())) {
                final byte[] record = new byte[random.nextInt(600)];
                random.nextBytes(record);
                model.add(record);
                queue.add(Arrays.hashCode(record), new UnsafeBuffer(record), 0, record.length);
            } else {
                final byte[] record = new byte[queue.firstLength()];
                queue.buffer().getBytes(queue.firstOffset(), record);
                assertThat(record).isEqualTo(model.remove());
                assertThat(queue.firstType()).isEqualTo(Arrays.hashCode(record));
                queue.removeFirst();
            }
        }

        assertThat(pool.isExhausted()).isFalse();
    }

    @Test
    void shouldTakeOneBufferForABatchLikeTheLastOne() {
        final BufferPool pool = new BufferPool(1 << 20);
        final RecordQueue queue = new RecordQueue(pool);

        assertThat(buffersFor(queue, 10, 1 << 16)).isGreaterThan(2);
        assertThat(buffersFor(queue, 10, 1 << 16)).isEqualTo(1);
        assertThat(buffersFor(queue, 10, 1 << 10)).isGreaterThan(1);
        assertThat(pool.lentBytes()).isZero();

        buffersFor(queue, 1, 1 << 16);
        queue.reserveAsBefore(1 << 16, 1);
        assertThat(pool.lentBytes()).isEqualTo(512);
        new RecordQueue(pool).reserveAsBefore(1 << 16, 512);
        assertThat(pool.lentBytes()).as("a busy pool reserves nothing").isEqualTo(512);
    }

    /** Fills a queue and empties it. Returns how many buffers it has used. */
    private static int buffersFor(final RecordQueue queue, final int records, final int mostReservedBytes) {
        final UnsafeBuffer record = new UnsafeBuffer(new byte[300]);
        final Set<Integer> lengths = new HashSet<>();
        queue.reserveAsBefore(mostReservedBytes, Long.MAX_VALUE);
        for (int i = 0; i < records; i++) {
            queue.add(0, record, 0, record.capacity());
            lengths.add(queue.buffer().capacity());
        }
        while (!queue.isEmpty()) {
            queue.removeFirst();
        }
        return lengths.size();
    }
}
