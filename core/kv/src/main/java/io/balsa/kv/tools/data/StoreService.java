package io.balsa.kv.tools.data;

import io.balsa.disk.Disk;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvText;
import io.balsa.kv.tools.StoreUser;
import io.balsa.statemachine.StateMachine;
import io.balsa.tools.UserOption;
import io.balsa.tools.data.BundledService;
import io.balsa.tools.data.ImportedBackup;
import io.balsa.tools.data.LocalClusters;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/** The key-value store, as {@code scripts/log} and {@code scripts/backup} see it. */
public final class StoreService implements BundledService {
    @Override
    public String describe(final DirectBuffer buffer, final int offset, final int length, final boolean isFull) {
        return KvText.request(buffer, offset, length, isFull);
    }

    @Override
    public StateMachine newStateMachine() {
        return new KvStateMachine();
    }

    @Override
    public UserOption newUserOption() {
        return new StoreUser();
    }

    @Override
    public ChangePrinter changePrinter(final PrintStream out, final boolean asJson) {
        return new KeyChanges(out, asJson);
    }

    @Override
    public boolean isForeign(final Path file) {
        return EtcdBackup.isOfEtcd(file);
    }

    @Override
    public ImportedBackup importFile(
            final Disk disk, final Path file, final long newClusterId, final LongConsumer progress) {
        return new EtcdBackup(disk, file, newClusterId, progress);
    }

    @Override
    public LocalClusters localClusters() {
        return new StoreClusters();
    }
}
