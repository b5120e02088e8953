package overgrpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code StorageContract} cannot see: the bytes in the file. */
class LogFileTest {
    private static final Membership MEMBERS = Membership.ofVoters(1, 2, 3);

    @TempDir
    Path directory;

    private Path file;
    private byte[] bytes;
    private int lastRecordOffset;

    @BeforeEach
    void writeTwoEntries() throws IOException {
        file = directory.resolve("log");
        try (FileStorage storage = open()) {
            append(storage, new byte[100]);
            lastRecordOffset = (int) Files.size(file);
            append(storage, new byte[] {1});
        }
        bytes = Files.readAllBytes(file);
    }

    @Test
    void shouldContinueAfterATornRecord() throws IOException {
        for (int length = lastRecordOffset; length < bytes.length; length++) {
            final byte[] cut = Arrays.copyOf(bytes, length);
            final byte[] zeroed = Arrays.copyOf(cut, bytes.length);
            for (final byte[] torn : List.of(cut, zeroed)) {
                Files.write(file, torn);
                try (FileStorage storage = open()) {
                    assertEquals(1, storage.lastIndex());
                    append(storage, new byte[] {2});
                }
                try (FileStorage storage = open()) {
                    assertEquals(List.of(Entry.of(2, 1, new byte[] {2})), storage.entries(2, 3, 0));
                }
            }
        }
    }

    @Test
    void shouldRefuseDamageBeforeTheLastRecord() throws IOException {
        for (int offset = 0; offset < lastRecordOffset; offset++) {
            final byte[] damaged = bytes.clone();
            damaged[offset] = (byte) ~damaged[offset];
            assertRefused(damaged);
        }
    }

    @Test
    void shouldRefuseAFileWithoutItsFirstRecord() throws IOException {
        assertRefused(Arrays.copyOf(bytes, 10));
    }

    @Test
    void shouldShrinkAtASnapshot() throws IOException {
        try (FileStorage storage = open()) {
            storage.compact(new Snapshot(1, 1, MEMBERS, new byte[1]));
        }

        assertTrue(Files.size(file) < 100);
    }

    private void assertRefused(final byte[] damaged) throws IOException {
        Files.write(file, damaged);
        assertTrue(assertThrows(IOException.class, this::open).getMessage().startsWith("the log is damaged"));
        assertArrayEquals(damaged, Files.readAllBytes(file));
    }

    private FileStorage open() throws IOException {
        return new FileStorage(directory, MEMBERS);
    }

    private static void append(final FileStorage storage, final byte[] data) throws IOException {
        final List<Entry> entries = List.of(Entry.of(storage.lastIndex() + 1, 1, data));
        storage.save(new Ready(1, List.of(), null, null, entries, true, List.of(), List.of(), List.of(), null));
    }
}
