package io.balsa.client.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InventoryTest {
    @Test
    void shouldKeepARemovalWhenAnOlderCopyArrives() {
        final Inventory older =
                Inventory.EMPTY.withDrain(1, true).withReplicas(1, IntStream.of(0, 7, Integer.MAX_VALUE), true);
        final Inventory newer = older.withReplicas(1, IntStream.of(7, 8), false);

        assertThat(newer.merge(older)).isSameAs(newer);
        assertThat(older.merge(newer).groupsOf(1)).containsExactly(0, Integer.MAX_VALUE);
        assertThat(newer.hasRow(1, 7)).isTrue();
        assertThat(newer.hasRow(1, 8)).isFalse();
    }

    @Test
    void shouldTellAMoveFromAReplicaAndSendItWithItsGroup() {
        final Inventory moving = Inventory.EMPTY.withMoves(1, IntStream.of(0, 7, Integer.MAX_VALUE), true);

        assertThat(moving.groupsOf(1)).isEmpty();
        assertThat(moving.isDrained(1)).isFalse();
        assertThat(moving.changedGroups(1, Inventory.EMPTY)).containsExactlyInAnyOrder(0, 7);
        assertThat(IntStream.range(0, 9)
                        .filter(id -> Inventory.decode(moving.encode()).isForMove(1, id)))
                .containsExactly(0, 7);
        assertThat(moving.withReplicas(1, IntStream.of(7), false).isForMove(1, 7))
                .isFalse();
        assertThat(moving.withDrain(1, false)
                        .withReplicas(1, IntStream.of(7), false)
                        .isForMove(1, 0))
                .isTrue();
        final Inventory part = ask(moving, Inventory.EMPTY.firstCall(5, 30));
        assertThat(IntStream.range(0, 9).filter(id -> part.isForMove(1, id))).containsExactly(7);
    }

    @Test
    void shouldReplaceAllRowsOfAnEndedGroupButNotThoseOfALaterOne() {
        final Inventory held =
                Inventory.EMPTY.withReplicas(1, IntStream.of(6, 7), true).withMoves(1, IntStream.of(7), true);
        final Inventory ended = Inventory.EMPTY.withEnded(IntStream.of(7, Integer.MAX_VALUE));
        final Inventory reused = ended.withReplicas(2, IntStream.of(7), true);

        assertThat(held.merge(ended).encode()).isEqualTo(ended.merge(held).encode());
        assertThat(held.merge(ended).groupIds()).containsExactly(6);
        assertThat(held.merge(ended).isForMove(1, 7)).isFalse();
        assertThat(held.merge(ended).changedGroups(1, held)).containsOnly(7);
        assertThat(IntStream.of(6, 7, 8, Integer.MAX_VALUE).filter(ended::hasEnded))
                .containsExactly(7, Integer.MAX_VALUE);
        assertThat(ended.withEnded(IntStream.of(7))).isSameAs(ended);
        assertThat(held.merge(reused).merge(ended).holdersOf(7)).containsExactly(2);
        assertThat(reused.hasEnded(7)).isFalse();
        assertThat(reused.withEnded(IntStream.of(7)).merge(reused).hasEnded(7)).isTrue();
    }

    @Test
    void shouldKeepItsStoredBytes() {
        final Inventory inventory = Inventory.EMPTY
                .withEnded(IntStream.of(5, 6))
                .withReplicas(2, IntStream.of(5), true)
                .withMoves(2, IntStream.of(5), true)
                .withDrain(3, true);

        assertThat(HexFormat.of().formatHex(inventory.encode()))
                .isEqualTo("ffffffff0400000005000000" + "0200000001000100f9ffffff" + "020000000100010005000000"
                        + "0300000001000000ffffffff");
    }

    @Test
    void shouldKeepOneSpanForConsecutiveEnds() {
        Inventory inventory = Inventory.EMPTY.withReplicas(1, IntStream.range(0, 100_000), true);
        for (final int rest : new int[] {1, 0}) {
            inventory = inventory.withEnded(IntStream.range(0, 50_000).map(i -> 2 * i + rest));
        }

        assertThat(inventory.encode()).hasSize(12);
        assertThat(ask(inventory, Inventory.EMPTY.firstCall(5, 5)).hasEnded(5)).isTrue();
    }

    @Slow
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3})
    void shouldAgreeWhenOneCopyReadsPagesAndTheOtherGetsCalls(final int seed) {
        final Random random = new Random(seed);
        Inventory reader = randomOf(random);
        Inventory source = randomOf(random);
        final byte[] expected = source.merge(reader).encode();

        HostCall.ReadRows call = reader.firstCall(0, Integer.MAX_VALUE);
        for (Inventory page = ask(source, call); !page.isEmpty(); page = ask(source, call)) {
            reader = reader.merge(page);
            call = page.nextCall(call);
        }
        for (final HostCall news : reader.callsFor(source)) {
            source = source.merge(Inventory.of((HostCall.MergeRows) HostCall.decode(news.encode())));
        }

        assertThat(reader.encode()).isEqualTo(expected).isEqualTo(source.encode());
        assertThat(ask(source, reader.firstCall(0, Integer.MAX_VALUE)).isEmpty())
                .isTrue();
        assertThat(ask(source, Inventory.EMPTY.firstCall(5, 30)).groupsOf(2))
                .isEqualTo(source.groupsOf(2)
                        .filter(id -> id >= 5 && id <= 30)
                        .boxed()
                        .toList());
    }

    private static Inventory ask(final Inventory source, final HostCall.ReadRows call) {
        return Inventory.decode(source.answer((HostCall.ReadRows) HostCall.decode(call.encode()), 4096));
    }

    private static Inventory randomOf(final Random random) {
        Inventory inventory = Inventory.EMPTY;
        for (int i = 0; i < 9; i++) {
            inventory = inventory
                    .withReplicas(1 + i % 3, random.ints(1100, 0, 3000), i / 3 != 1)
                    .withMoves(1 + i % 3, random.ints(400, 0, 1000), i / 3 != 1)
                    .withDrain(1 + i % 3, random.nextBoolean())
                    .withEnded(random.ints(200, 0, 3000));
        }
        return inventory;
    }
}
