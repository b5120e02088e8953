package io.balsa.log.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.HostLayout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FolderCleanerTest {
    @Test
    void shouldEndARemovalLaterIfAFileCannotBeDeleted() throws IOException {
        final SimDisk disk = new SimDisk();
        final HostLayout layout = new HostLayout(disk, Path.of("/data"), new StorageIdentity(7, 1, 99), false, 1);
        final Path file = layout.directoryOf(4).resolve("snapshot");
        disk.createDirectories(layout.directoryOf(4));
        disk.create(file).close();
        final FolderCleaner cleaner = new FolderCleaner(layout, () -> {});
        cleaner.add(4, () -> {});

        disk.failOperationAfter(1);
        cleaner.doWork();
        assertThat(disk.hasFailed()).isTrue();
        assertThat(cleaner.poll()).isZero();

        disk.heal();
        cleaner.doWork();
        assertThat(cleaner.poll()).isOne();
        assertThat(disk.exists(file)).isFalse();
    }
}
