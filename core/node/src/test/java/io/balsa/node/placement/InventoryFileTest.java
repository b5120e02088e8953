package io.balsa.node.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.hosts.Inventory;
import io.balsa.disk.FileDisk;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InventoryFileTest {
    /** An earlier release stores each span that it gets as a row, and keeps the rows of ended groups. */
    @Test
    void shouldApplyTheEndsThatAnEarlierReleaseHasStored(@TempDir final Path directory) {
        final ByteArrayOutputStream rows = new ByteArrayOutputStream();
        rows.writeBytes(Inventory.EMPTY.withEnded(IntStream.of(5)).encode());
        rows.writeBytes(Inventory.EMPTY.withEnded(IntStream.range(3, 9)).encode());
        rows.writeBytes(
                Inventory.EMPTY.withReplicas(1, IntStream.of(4, 9), true).encode());
        try (InventoryFile file = new InventoryFile(new FileDisk(), directory, Runnable::run)) {
            file.set(Inventory.decode(rows.toByteArray()));
        }

        try (InventoryFile file = new InventoryFile(new FileDisk(), directory, Runnable::run)) {
            assertThat(IntStream.range(0, 12).filter(file.get()::hasEnded)).containsExactly(3, 4, 5, 6, 7, 8);
            assertThat(file.get().groupIds()).containsExactly(9);
        }
    }
}
