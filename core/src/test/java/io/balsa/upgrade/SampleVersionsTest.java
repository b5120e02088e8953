package io.balsa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.EntryType;
import io.balsa.disk.StorageFormat;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.Samples;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

class SampleVersionsTest {
    @Test
    void shouldHaveASampleOfEachFormatThatIsWrittenToday() throws Exception {
        Samples.assertCover("files of a node, archive, backup", StorageFormat.VERSION);
        Samples.assertCover("data directory", Samples.constant("io.balsa.log.directory.IdentityFile", "HOST_FORMAT"));
        Samples.assertCover("inventory", Samples.constant("io.balsa.node.placement.InventoryFile", "VERSION"));
        Samples.assertCover("record of a batch", Samples.constant("io.balsa.apply.disk.BatchRecord", "FORMAT"));
        Samples.assertCover(
                "store in a snapshot", Samples.constant("io.balsa.kv.store.SnapshotLayout", "WITH_HISTORY"));
        Samples.assertCover("commands of the store", KvRequestLayout.COMMAND_VERSION);
        int lastType = 0;
        for (final Field type : EntryType.class.getFields()) {
            lastType = Math.max(lastType, type.getInt(null));
        }
        Samples.assertCover("highest entry type", lastType);
    }

    @Test
    void shouldFailForAVersionWithoutASample() {
        assertThatThrownBy(() -> Samples.assertCover("commands of the store", KvRequestLayout.COMMAND_VERSION + 1))
                .hasMessageContaining("no sample");
    }

    @Test
    void shouldDescribeAllSamplesAndKeepThemSmall() throws IOException {
        final List<File> samples =
                List.of(Samples.FOLDER.toFile().listFiles((folder, name) -> name.endsWith(".tar.xz")));

        assertThat(Files.readString(Samples.FOLDER.resolve("README.md")))
                .contains(samples.stream()
                        .map(file -> file.getName().replace(".tar.xz", ""))
                        .toList());
        assertThat(samples.stream().mapToLong(File::length).sum()).isLessThan(3_000_000);
    }
}
