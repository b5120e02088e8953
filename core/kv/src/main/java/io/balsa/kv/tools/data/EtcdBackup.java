package io.balsa.kv.tools.data;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.backup.CommandReplay;
import io.balsa.backup.ReplayedState;
import io.balsa.disk.Disk;
import io.balsa.kv.EtcdFormats;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.store.RevisionStore;
import io.balsa.tools.ClusterException;
import io.balsa.tools.data.ImportedBackup;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A snapshot of etcd, or the database file of one of its members, loaded into a store. The store is outside the heap, as on a node.
 *
 * <p>Threading: one owner, which must close this object.
 */
final class EtcdBackup implements ImportedBackup {
    /** Identifies a database of etcd. It follows the header of the first page. */
    private static final int MAGIC = 0xED0C_DAED;

    private static final int MAGIC_OFFSET = 16;

    private final KvStateMachine store = new KvStateMachine();
    private final Path file;
    private final ReplayedState state;
    private boolean hasChecksum;

    /**
     * Reads and checks the whole file.
     *
     * @param newClusterId the id that the result of {@link #write} must not have
     * @throws ClusterException if the file cannot be imported
     */
    EtcdBackup(final Disk disk, final Path file, final long newClusterId, final LongConsumer progress) {
        this.file = file;
        state = CommandReplay.of(
                disk, store, newClusterId == 1 ? 2 : 1, commands -> read(commands, progress), progress);
        state.skipEntries(store.parts().store.revision());
    }

    static boolean isOfEtcd(final Path file) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            in.skipNBytes(MAGIC_OFFSET);
            return Integer.reverseBytes(in.readInt()) == MAGIC;
        } catch (final IOException e) {
            // The caller reports why the file is not a backup.
            return false;
        }
    }

    private void read(final Consumer<byte[]> commands, final LongConsumer progress) {
        final EtcdFormats formats = EtcdFormats.find()
                .orElseThrow(() ->
                        new ClusterException("the file has etcd's format, and the reader for it is not installed: file="
                                + file + "; build it with mvn package, or add balsa-etcd.jar to the class path"));
        try {
            hasChecksum = formats.read(file, store, commands, progress);
        } catch (final IOException e) {
            throw new ClusterException(
                    "the data of etcd cannot be imported: file=" + file + ", reason=" + e.getMessage(), e);
        }
    }

    @Override
    public void write(final Path to) {
        state.write(to);
    }

    @Override
    public ObjectNode json() {
        final RevisionStore content = store.parts().store;
        return JsonNodeFactory.instance
                .objectNode()
                .put("file", file.toString())
                .put("format", "etcd")
                .put("hasChecksum", hasChecksum)
                .put("revision", content.revision())
                .put("keys", store.size())
                .put("leases", content.leases().size())
                .put("usersEnabled", store.callers().isEnabled())
                .put("memoryBytes", content.usedBytes());
    }

    @Override
    public void close() {
        state.close();
    }
}
