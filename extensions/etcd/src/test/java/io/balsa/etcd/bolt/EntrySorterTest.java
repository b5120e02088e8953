package io.balsa.etcd.bolt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.fuzz.Fuzz;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EntrySorterTest {
    @Test
    void shouldSortLikeAStableSortInMemory(@TempDir final Path folder) {
        Fuzz.run(getClass(), 50, fuzz -> {
            try (ScratchFile file = new ScratchFile(folder, 0)) {
                final EntrySorter sorter = new EntrySorter(file, 1 << fuzz.below(16));
                final EntrySorter neighbour = new EntrySorter(file, 500);
                final List<EntrySorter.Entry> entries = new ArrayList<>();
                for (int i = fuzz.below(1 << fuzz.below(10)); i > 0; i--) {
                    final EntrySorter.Entry entry =
                            new EntrySorter.Entry(fuzz.number(), fuzz.bytes(fuzz.oneIn(100) ? 100_000 : 30));
                    entries.add(entry);
                    sorter.add(entry.number(), entry.value());
                    neighbour.add(i, new byte[1]);
                }

                sorter.sort();

                entries.sort((one, other) -> Long.compareUnsigned(one.number(), other.number()));
                for (final EntrySorter.Entry expected : entries) {
                    final EntrySorter.Entry found = Objects.requireNonNull(sorter.next());
                    assertThat(found.number()).isEqualTo(expected.number());
                    assertThat(found.value()).isEqualTo(expected.value());
                }
                assertThat(sorter.next()).isNull();
            }
        });
    }

    @Test
    void shouldLeaveSpareRoomAndNoFile(@TempDir final Path folder) throws IOException {
        try (ScratchFile file = new ScratchFile(folder, Long.MAX_VALUE)) {
            assertThatThrownBy(() -> new EntrySorter(file, 1).add(1, new byte[5 << 20]))
                    .hasMessageContaining("nearly full");
            assertThat(folder).isEmptyDirectory();
        }
    }
}
