package io.balsa.log.state;

import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.messageOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.TwoSlotFile;
import io.balsa.log.segment.LogFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class StateFileTest {
    private static final Path FILE = Path.of("/data/hard-state");
    private static final int SLOT_LENGTH = 4096;

    private final SimDisk disk = new SimDisk();

    @BeforeEach
    void makeFile() throws IOException {
        disk.createDirectories(Path.of("/data"));
        StateFile.HARD_STATE.create(disk, FILE.getParent(), IDENTITY);
        disk.syncDirectory(Path.of("/data"));
    }

    private static StateFile.Writer open(final SimDisk found) {
        return StateFile.HARD_STATE.open(found, FILE.getParent(), IDENTITY);
    }

    @Test
    void shouldHaveNoTermAndNoVoteWhenNew() {
        try (StateFile.Writer state = open(disk)) {
            assertThat(state.stored().term()).isZero();
            assertThat(state.stored().value()).isZero();
        }
    }

    @Test
    void shouldKeepTermAndVoteWhenSynced() {
        final StateFile.Writer state = open(disk);
        state.store(5, 0);
        state.store(5, 3);
        state.force();

        try (StateFile.Writer found = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)))) {
            assertThat(found.stored().term()).isEqualTo(5);
            assertThat(found.stored().value()).isEqualTo(3);
        }
    }

    @Test
    void shouldNotSyncWhenNothingChanged() {
        try (StateFile.Writer state = open(disk)) {
            state.store(2, 1);
            state.force();
            final long before = disk.operations();

            state.force();
            state.store(2, 1);
            state.force();

            assertThat(disk.operations()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldHaveTheOldOrNewStateWhenThePowerIsCutAtAnyOperation(final Survival survival) {
        final Random random = new Random(42);
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            for (int i = 0; i < 10; i++) {
                final SimDisk fresh = disk.afterPowerCut(Survival.FORCED_ONLY, random);
                final StateFile.Writer state = open(fresh);
                fresh.cutPowerAfter(operation);
                long promised = 0;
                long stored = 0;
                cut = false;
                try {
                    for (int term = 1; term <= 3; term++) {
                        stored = term;
                        state.store(term, term + 1);
                        state.force();
                        promised = term;
                    }
                } catch (final PowerCut e) {
                    cut = true;
                }

                try (StateFile.Writer found = open(fresh.afterPowerCut(survival, random))) {
                    assertThat(found.stored().term()).isBetween(promised, stored);
                    assertThat(found.stored().value())
                            .isEqualTo(
                                    found.stored().term() == 0
                                            ? 0
                                            : (int) found.stored().term() + 1);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldLoseNothingWhenOneSlotIsDamagedAtAnyByte(final int slot) {
        store(9, 2);
        final byte[] whole = disk.contentOf(FILE);
        for (int i = 0; i < 16 + io.balsa.codec.sbe.storage.HardStateEncoder.BLOCK_LENGTH; i++) {
            final byte[] damaged = whole.clone();
            damaged[slot * SLOT_LENGTH + i] ^= 8;
            disk.damage(FILE, 0, damaged);

            try (StateFile.Writer state = open(disk)) {
                assertThat(state.stored().term()).isEqualTo(9);
                assertThat(state.stored().value()).isEqualTo(2);
            }
            // Opening has repaired the damaged slot, so the other one may be damaged now.
            disk.damage(FILE, (1 - slot) * SLOT_LENGTH, new byte[SLOT_LENGTH]);
            try (StateFile.Writer state = open(disk)) {
                assertThat(state.stored().term()).isEqualTo(9);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void shouldLoseNothingWhenOneSlotCannotBeRead(final int read) {
        // The first two operations open the file twice, for two concurrent syncs.
        try (StateFile.Writer state = open(disk)) {
            state.store(5, 3);
            state.force();
        }
        disk.failReadAfter(read);

        try (StateFile.Writer found = open(disk)) {
            assertThat(found.stored().term()).isEqualTo(5);
            assertThat(found.stored().value()).isEqualTo(3);
        }
    }

    /** Bad sectors stay unreadable until the whole page is written. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldReplaceTheBadSectorsOfAnUnreadableSlot(final int slot) {
        final StateFile.Writer state = open(disk);
        state.store(5, 3);
        state.force();
        disk.wearOut(FILE, slot * TwoSlotFile.SLOT_LENGTH);

        open(disk).close();

        disk.wearOut(FILE, (1 - slot) * TwoSlotFile.SLOT_LENGTH);
        try (StateFile.Writer found = open(disk)) {
            assertThat(found.stored().term()).isEqualTo(5);
            assertThat(found.stored().value()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldLoseNothingWhenAPowerCutDestroysTheFirstWriteAfterDamage(final int slot) {
        store(9, 2);
        disk.damage(FILE, slot * SLOT_LENGTH, new byte[SLOT_LENGTH]);
        final byte[] before = disk.contentOf(FILE);
        disk.cutPowerAfter(1);
        assertThatThrownBy(() -> open(disk)).isInstanceOf(PowerCut.class);
        final SimDisk after = disk.afterPowerCut(Survival.ALL, new Random(1));
        final int writtenSlot = Arrays.mismatch(before, after.contentOf(FILE)) / SLOT_LENGTH;

        after.damage(FILE, writtenSlot * SLOT_LENGTH, new byte[SLOT_LENGTH]);

        try (StateFile.Writer found = open(after)) {
            assertThat(found.stored().term()).isEqualTo(9);
            assertThat(found.stored().value()).isEqualTo(2);
        }
    }

    @Test
    void shouldNotOpenWhenBothSlotsAreDamaged() {
        store(9, 2);
        disk.damage(FILE, 20, new byte[] {1, 2, 3, 4});
        disk.damage(FILE, SLOT_LENGTH + 20, new byte[] {1, 2, 3, 4});

        assertThat(messageOf(() -> open(disk)))
                .contains("damaged", FILE.toString(), "expected=a term and a vote", "wrong checksums in both slots");
    }

    @Test
    void shouldNotOpenWhenTheFileIsZeroTooShortOrMissing() throws IOException {
        disk.damage(FILE, 0, new byte[2 * SLOT_LENGTH]);
        assertThat(messageOf(() -> open(disk))).contains("damaged", FILE.toString());

        disk.delete(FILE);
        disk.create(FILE).close();
        assertThat(messageOf(() -> open(disk))).contains("damaged", "expected=a file of 8192 bytes", "found=0 bytes");

        disk.delete(FILE);
        assertThat(messageOf(() -> open(disk))).contains("missing", FILE.toString());
    }

    @Test
    void shouldNotOpenTheFileOfAnotherNode() {
        assertThat(messageOf(
                        () -> StateFile.HARD_STATE.open(disk, FILE.getParent(), new StorageIdentity(7, 2, 0x5eed))))
                .contains("belongs to another data directory", "cluster 7 node 2", "cluster 7 node 1");
    }

    @Test
    void shouldRejectALowerTermOrAnotherVote() {
        try (DataDirectory directory = DataDirectory.open(disk, Path.of("/other"), 7, 1, 1, LogFixture.CONFIG)) {
            final ReplicaFiles state = directory.state();
            state.store(5, 3);

            assertThatThrownBy(() -> state.store(4, 0)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> state.store(5, 2)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> state.store(5, 0)).isInstanceOf(IllegalArgumentException.class);
            state.store(5, 3);
            state.store(6, 0);
            assertThat(state.votedFor()).isZero();
        }
    }

    @Test
    void shouldRejectAllFurtherWorkAfterAFailedSync() {
        try (StateFile.Writer state = open(disk)) {
            state.store(1, 1);
            disk.failForceOf("hard-state");
            assertThat(messageOf(state::force)).contains("hard state cannot be written", FILE.toString());
            disk.failForceOf(null);

            assertThat(messageOf(state::force)).contains("an earlier write of the hard state failed");
        }
    }

    private void store(final long term, final int votedFor) {
        try (StateFile.Writer state = open(disk)) {
            state.store(term, votedFor);
            state.force();
        }
    }
}
