package io.balsa.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Reads the files of etcd. This interface is internal. The module {@code balsa-etcd} implements it, so that this module needs
 * neither protobuf nor bcrypt.
 *
 * <p>Threading: any thread that may block.
 */
public interface EtcdFormats {
    /** Returns the implementation, or nothing if its module is not installed. */
    static Optional<EtcdFormats> find() {
        return ServiceLoader.load(EtcdFormats.class).findFirst();
    }

    /**
     * Fills an empty store from a snapshot of etcd, or from the database file of a member. Users get random secrets.
     *
     * @param commands applies a command to the store
     * @param progress called after each read, with the number of bytes
     * @return whether the file has a checksum
     * @throws IOException if the file is damaged, or the store cannot take its content; the message says what to do
     */
    boolean read(Path file, KvStateMachine store, Consumer<byte[]> commands, LongConsumer progress) throws IOException;
}
