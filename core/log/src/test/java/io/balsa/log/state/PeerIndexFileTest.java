package io.balsa.log.state;

import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.messageOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.DiskFullException;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PeerIndexFileTest {
    private static final Path FILE = Path.of("/data/peers");

    private final SimDisk disk = new SimDisk();

    private static PeerIndexFile open(final SimDisk disk) throws IOException {
        return PeerIndexFile.open(disk, FILE, IDENTITY);
    }

    private static long indexOf(final PeerIndexFile file, final int peerId) {
        return file.read(damaged -> {}).getOrDefault(peerId, 0L);
    }

    private static Path damagedPath(final PeerIndexFile file) {
        final AtomicReference<Path> damaged = new AtomicReference<>();
        file.read(damaged::set);
        return damaged.get();
    }

    @Test
    void shouldHaveTheIndexOfEachMemberWhenReopened() throws IOException {
        disk.createDirectories(Path.of("/data"));
        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 2)).as("index unknown").isZero();
            file.write(3, 70);
            file.write(2, 40);
            file.write(2, 50);
        }

        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 2)).isEqualTo(50);
            assertThat(indexOf(file, 3)).isEqualTo(70);
            assertThat(indexOf(file, 4)).isZero();
            // New members do not overwrite the records of others.
            file.write(4, 60);
            file.write(3, 80);
            assertThat(indexOf(file, 2)).isEqualTo(50);
            assertThat(indexOf(file, 3)).isEqualTo(80);
            assertThat(indexOf(file, 4)).isEqualTo(60);
        }
    }

    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldNeverReturnAHigherIndexThanReportedWhenThePowerIsCut(final Survival survival) throws IOException {
        disk.createDirectories(Path.of("/data"));
        for (int index = 10; index < 30; index++) {
            try (PeerIndexFile file = open(disk)) {
                file.write(2, index);
                file.write(3, index);
            }

            try (PeerIndexFile found = open(disk.afterPowerCut(survival, new Random(index)))) {
                assertThat(indexOf(found, 2)).isBetween(0L, (long) index);
                assertThat(indexOf(found, 3)).isBetween(0L, (long) index);
            }
        }
    }

    @Test
    void shouldNotOverwriteAnotherMembersRecordWhenARecordIsLost() throws IOException {
        try (PeerIndexFile file = open(disk)) {
            file.write(2, 50);
            file.write(3, 70);
        }
        // Like a power cut after which only the later of two records exists.
        disk.damage(FILE, 0, new byte[512]);

        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 2)).isZero();
            file.write(2, 60);
            file.write(3, 80);
            file.write(4, 90);

            assertThat(indexOf(file, 2)).isEqualTo(60);
            assertThat(indexOf(file, 3)).isEqualTo(80);
            assertThat(indexOf(file, 4)).isEqualTo(90);
        }
    }

    @Test
    void shouldNameTheOwnerWhenTheFileBelongsToAnotherNode() throws IOException {
        try (PeerIndexFile file = open(disk)) {
            file.write(2, 10);

            assertThat(messageOf(() -> check(new StorageIdentity(7, 2, 0x5eed))))
                    .contains("belongs to another data directory", FILE.toString());
        }
    }

    @Test
    void shouldForgetOnlyOneMemberWhenItsRecordIsDamaged() throws IOException {
        try (PeerIndexFile file = open(disk)) {
            file.write(2, 10);
            file.write(3, 20);
        }
        disk.damage(FILE, 520, new byte[] {9});

        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 3)).isZero();
            assertThat(damagedPath(file)).isEqualTo(FILE);
            file.write(3, 30);
        }
        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 2)).isEqualTo(10);
            assertThat(indexOf(file, 3)).isEqualTo(30);
        }
    }

    @Test
    void shouldForgetMembersWhenTheirPageCannotBeRead() throws IOException {
        try (PeerIndexFile file = open(disk)) {
            file.write(2, 10);
        }
        disk.wearOut(FILE, 0);

        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 2)).isZero();
            assertThat(damagedPath(file)).isEqualTo(FILE);
            file.write(2, 20);
        }
        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 2)).isEqualTo(20);
        }
    }

    /** A power cut can remove a new file, because its directory is not synced. */
    @Test
    void shouldOpenWithoutTheFileWhenTheDiskIsFull() throws IOException {
        disk.leaveRoom(0);
        try (PeerIndexFile file = open(disk)) {
            assertThat(indexOf(file, 2)).isZero();
            assertThatThrownBy(() -> file.write(2, 10)).isInstanceOf(DiskFullException.class);

            disk.leaveRoom(Long.MAX_VALUE);
            file.write(2, 20);
            assertThat(indexOf(file, 2)).isEqualTo(20);
        }
    }

    private void check(final StorageIdentity identity) {
        try {
            PeerIndexFile.highestIndex(disk, FILE, identity);
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }
}
