package io.balsa.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotDraftTest {
    private static final int RECORD_BYTES = 2_048;

    private final SimDisk disk = new SimDisk();
    private final SnapshotStore store =
            SnapshotStore.open(disk, Path.of("/data"), new StorageIdentity(7, 1, 5), SnapshotConfig.defaults(), 0);

    /** Members of any release receive a record as a file. */
    @ParameterizedTest
    @CsvSource({"0,true", "1,true", "992,true", "993,false"})
    void shouldHaveTheBytesOfAFile(final int length, final boolean isRecord) throws IOException {
        final byte[] state = new byte[length];
        new Random(length).nextBytes(state);
        final SnapshotHead head = store.nextHead(9, 2, Membership.ofVoters(1, 2, 3));

        try (SnapshotDraft draft = new SnapshotDraft(store, head, RECORD_BYTES)) {
            draft.write(new UnsafeBuffer(state), 0, length / 2);
            draft.write(new UnsafeBuffer(state), length / 2, length - length / 2);
            final SnapshotRecord record = draft.toRecord();

            assertThat(record != null).isEqualTo(isRecord);
            assertThat(disk.list(store.directory()).isEmpty()).isEqualTo(isRecord);
            final SnapshotFile file = draft.file().publish();
            if (isRecord) {
                assertThat(record.bytes())
                        .isEqualTo(disk.contentOf(file.path()))
                        .hasSizeLessThanOrEqualTo(RECORD_BYTES);
            }
            try (SnapshotReader reader = store.newReader(file)) {
                final UnsafeBuffer found = new UnsafeBuffer(new byte[length]);
                reader.read(found, 0, length);
                assertThat(found.byteArray()).isEqualTo(state);
            }
        }
    }
}
