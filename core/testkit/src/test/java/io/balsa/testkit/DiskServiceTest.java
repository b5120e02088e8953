package io.balsa.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DiskServiceTest {
    private final List<Path> folders = new ArrayList<>();
    private int openCount;
    private int keptCount;

    @Test
    @Thorough
    void shouldRunAServiceInRealFoldersAndCleanUp() {
        cluster(Stored::new).check(1);

        assertThat(keptCount).isPositive();
        assertThat(openCount).isZero();
        assertThat(folders).isNotEmpty().noneMatch(folder -> Files.exists(folder.getParent()));
    }

    @Test
    @Thorough
    void shouldFindAChangeThatIsStoredBeforeItsBatch() {
        assertThatThrownBy(() -> cluster(() -> new Stored() {
                            @Override
                            public void onBatchEnd(final long appliedIndex) {
                                if (appliedIndex % 50 == 0) {
                                    flush();
                                }
                            }
                        })
                        .replay(1))
                .hasMessageStartingWith("the state differs after a restart");
    }

    @Test
    @Thorough
    void shouldFindACheckpointOfALaterState() {
        assertThatThrownBy(() -> cluster(() -> new Stored() {
                            @Override
                            public Checkpoint beginCheckpoint(final Path target) {
                                return () -> super.beginCheckpoint(target);
                            }
                        })
                        .check())
                .hasMessageStartingWith("a restored checkpoint has another index");
    }

    @Test
    @Thorough
    void shouldNameAKeptRecord() {
        assertThatThrownBy(() -> cluster(() -> new Stored() {
                            @Override
                            public void writeBatch(
                                    final long index, final DirectBuffer record, final int offset, final int length) {
                                super.writeBatch(index, record, offset, length);
                                records.put(index, Objects.requireNonNull(record.byteArray()));
                            }
                        })
                        .replay(1))
                .hasMessageStartingWith("the state machine has kept the borrowed buffer of a record");
    }

    @Test
    void shouldRejectAnUpgradeFromMemoryToDisk() {
        assertThatThrownBy(() -> cluster(Stored::new).upgradedFrom(Counters::new))
                .hasMessageContaining("test each build alone");
    }

    private static Simulated<String, String, Long> cluster(final Supplier<Stored> machines) {
        return Simulated.cluster(machines).commands(random -> "n" + random.nextInt(5));
    }

    /** Counters in one file, which is written only now and then. */
    private class Stored extends Counters implements DiskStateMachine {
        final TreeMap<Long, byte[]> records = new TreeMap<>();
        private @Nullable Path folder;

        @Override
        public long open(final Path newFolder) throws IOException {
            folder = newFolder;
            folders.add(folder);
            openCount++;
            final long index = restore(folder);
            keptCount += index > 0 ? 1 : 0;
            return index;
        }

        @Override
        public long restore(final Path from) throws IOException {
            final Path file = from.resolve("all");
            final List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of("");
            load(lines.get(0).getBytes(UTF_8));
            records.clear();
            for (int i = 1; i < lines.size(); i += 2) {
                records.put(Long.valueOf(lines.get(i)), Base64.getDecoder().decode(lines.get(i + 1)));
            }
            flush();
            return records.isEmpty() ? 0 : records.lastKey();
        }

        final void flush() {
            writeTo(Objects.requireNonNull(folder));
        }

        private void writeTo(final Path target) {
            final List<String> lines = new ArrayList<>(List.of(new String(save(), UTF_8)));
            records.forEach((index, record) ->
                    lines.addAll(List.of(index.toString(), Base64.getEncoder().encodeToString(record))));
            try {
                Files.write(Files.createDirectories(target).resolve("all"), lines);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void writeBatch(final long index, final DirectBuffer record, final int offset, final int length) {
            record.getBytes(offset, records.computeIfAbsent(index, key -> new byte[length]));
            if (index % 99 == 0) {
                flush();
            }
        }

        @Override
        public byte @Nullable [] readRecord(final long index) {
            return records.tailMap(index).values().stream().findFirst().orElse(null);
        }

        @Override
        public void deleteRecords(final long untilIndexExclusive) {
            records.headMap(untilIndexExclusive).clear();
        }

        @Override
        public Checkpoint beginCheckpoint(final Path target) {
            writeTo(target);
            return () -> {};
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            DiskStateMachine.super.loadSnapshot(source);
        }

        @Override
        public void close() {
            openCount -= folder == null ? 0 : 1;
        }
    }
}
