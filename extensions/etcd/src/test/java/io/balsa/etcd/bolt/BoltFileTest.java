package io.balsa.etcd.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads files back, and checks what bbolt expects of a tree. */
@Slow
final class BoltFileTest {
    @TempDir
    private Path folder;

    /** Long keys give deep trees with few entries. Keys of 17 bytes are etcd's revisions, of which 123 fit into a branch. */
    @ParameterizedTest
    @CsvSource({
        "900, 3000, 0, 90",
        "2100, 0, 0, 40",
        "5000, 9000, 0, 20",
        "17, 800, 480, 505",
        "17, 3000, 242, 250",
        "8, 0, 168, 173"
    })
    void shouldWriteABalancedTree(final int keyLength, final int valueLength, final int least, final int most)
            throws IOException {
        for (int count = least; count <= most; count++) {
            final Walk walk = new Walk(write(keyLength, valueLength, count), valueLength);
            final long namesId = walk.page(0).getLong(32);
            final ByteBuffer names = walk.claim(namesId);

            walk.visit(names.getLong(16 + names.getInt(20) + names.getInt(24)), 0);

            assertThat(walk.entries).isEqualTo(count);
            assertThat(walk.leafDepths)
                    .as("depths of the leaves: count=%d", count)
                    .hasSize(1);
            assertThat(walk.pages)
                    .as("all pages but the first three are in use")
                    .hasSize((int) walk.page(0).getLong(56) - 3);
        }
    }

    private byte[] write(final int keyLength, final int valueLength, final int count) throws IOException {
        try (ScratchFile scratch = new ScratchFile(folder, 0)) {
            final BoltFile file = new BoltFile(scratch);
            final BoltBucket bucket = file.bucket("key");
            for (int i = 0; i < count; i++) {
                bucket.add(ByteBuffer.allocate(keyLength).putInt(i).array(), new byte[valueLength]);
            }
            bucket.finish();
            file.finish();
            return scratch.read(0, (int) scratch.length());
        }
    }

    private static final class Walk {
        final Set<Long> pages = new HashSet<>();
        final Set<Integer> leafDepths = new HashSet<>();
        int entries;
        private final byte[] file;
        private final int valueLength;

        Walk(final byte[] file, final int valueLength) {
            this.file = file;
            this.valueLength = valueLength;
        }

        ByteBuffer page(final long id) {
            return ByteBuffer.wrap(file)
                    .position((int) id * BoltFile.PAGE_LENGTH)
                    .slice()
                    .order(ByteOrder.LITTLE_ENDIAN);
        }

        ByteBuffer claim(final long id) {
            final ByteBuffer page = page(id);
            assertThat(page.getLong(0)).isEqualTo(id);
            for (int i = 0; i <= page.getInt(12); i++) {
                assertThat(pages.add(id + i)).as("a page has one owner").isTrue();
            }
            return page.limit((page.getInt(12) + 1) * BoltFile.PAGE_LENGTH);
        }

        void visit(final long id, final int depth) {
            final ByteBuffer page = claim(id);
            final boolean isLeaf = page.getShort(8) == BoltFile.LEAF;
            final int count = page.getShort(10);
            assertThat(count).as("elements of page %d", id).isGreaterThanOrEqualTo(isLeaf ? Math.min(1, depth) : 2);
            if (isLeaf) {
                leafDepths.add(depth);
            }
            for (int at = 16; at <= 16 * count; at += 16) {
                final int key = at + page.getInt(isLeaf ? at + 4 : at);
                assertThat(Integer.reverseBytes(page.getInt(key)))
                        .as("the next key in order")
                        .isEqualTo(entries);
                if (isLeaf) {
                    assertThat(page.getInt(at + 12))
                            .isEqualTo(valueLength)
                            .isLessThanOrEqualTo(page.limit() - key - page.getInt(at + 8));
                    entries++;
                } else {
                    visit(page.getLong(at + 8), depth + 1);
                }
            }
        }
    }
}
