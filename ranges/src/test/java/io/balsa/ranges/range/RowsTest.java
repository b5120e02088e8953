package io.balsa.ranges.range;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.ranges.client.Router;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Page;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Span;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What needs more rows than a simulation has, and the stored format. */
class RowsTest {
    private static final int KEYS = 2 * Versions.STEP_ROWS + 10;

    private final MemoryRows rows = new MemoryRows((groupId, child) -> {});
    private Head head = Head.empty(Span.ALL);

    private static Key key(final int number) {
        return Key.of(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    /** Leaves the first and the last key. */
    private void writeAndDelete() {
        for (int i = 0; i < KEYS; i++) {
            head = Versions.write(rows, head, key(i), new byte[1], 1);
        }
        for (int i = 1; i < KEYS - 1; i++) {
            head = Versions.write(rows, head, key(i), null, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCrossManyDeletedKeysInBoundedPages(final boolean isBackward) {
        writeAndDelete();
        final Set<Key> found = new TreeSet<>();
        int pages = 0;

        for (Span rest = Span.ALL; !rest.isEmpty(); pages++) {
            final Out answer = PageReader.answer(new Read(rest, isBackward, 9, 2, null), rows, new Locks());
            final Page page = Page.read(Router.Reply.of(answer.toBytes()).body());
            found.addAll(page.entries().keySet());
            rest = rest.after(page.covered(), isBackward);
        }

        assertThat(found).containsExactly(key(0), key(KEYS - 1));
        assertThat(pages).isEqualTo(3);
    }

    @Test
    void shouldSweepInBoundedSteps() {
        writeAndDelete();
        int steps = 0;

        do {
            head = Versions.sweep(rows, head, 2);
            steps++;
        } while (!head.sweepFrom().equals(Key.FIRST));

        assertThat(steps).isEqualTo(5);
        assertThat(head.oldBytes()).isZero();
        assertThat(rows.dataBytes()).isEqualTo(head.liveBytes());
    }

    @Test
    void shouldKnowHowMuchADeletionWillCopy() {
        final Footprint footprint = Footprint.empty();
        for (int i = 0; i < 3; i++) {
            footprint.writes().put(key(i), null);
        }
        head = Versions.write(rows, head, key(0), new byte[100_000], 1);
        head = Versions.write(rows, head, key(1), new byte[100_000], 1);
        head = Versions.write(rows, head, key(1), null, 2);
        final Out prepare = new Lock(new Id(2, 5), new Id(2, 5), 0, footprint).writeTo(Out.of(RangeOperation.PREPARE));

        assertThat(Range.copiedBytes(new In(prepare.toBytes()), rows)).isEqualTo(100_000 + Integer.BYTES + Long.BYTES);
        assertThat(Range.copiedBytes(new In(new byte[] {'?'}), rows)).isZero();
    }

    /** A change of these bytes needs a new format version. */
    @Test
    void shouldStoreFormatOne() {
        final Key key = Key.of(new byte[] {'k', 0});
        final Footprint footprint = Footprint.empty();
        footprint.addRead(Span.of(key));
        footprint.writes().put(key, new byte[] {'c'});

        head = Versions.write(rows, head, key, new byte[] {'a'}, 1);
        head = Versions.write(rows, head, key, new byte[] {'b'}, 2);
        rows.put(Layout.HEAD, head.encode());
        new Locks().put(rows, Layout.LOCKS, new Lock(new Id(2, 5), new Id(1, 6), 0, footprint));

        assertThat(rows.scan(new byte[0], null, 9))
                .extracting(row -> HexFormat.of().formatHex(row.getKey()) + " "
                        + HexFormat.of().formatHex(row.getValue()))
                .containsExactly(
                        "0068 01010000000000020f1701",
                        "006c00000000000000020000000000000005 02000000000000000501000000000000000600" + "01036b00020200"
                                + "01036b000263",
                        "016b00ff0001 000000000000000462",
                        "016b00ff00010000000000000002 000000000000000261");
    }

    @Test
    void shouldRefuseALaterFormat() {
        rows.put(Layout.HEAD, new Out().number(Format.VERSION + 1).toBytes());

        assertThatThrownBy(() -> new Range(5, () -> {}).reload(rows))
                .hasMessageContaining("groupId=5, found=2, expected=1");
    }
}
