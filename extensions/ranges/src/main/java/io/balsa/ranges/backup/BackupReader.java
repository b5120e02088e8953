package io.balsa.ranges.backup;

import io.balsa.client.ClientException;
import io.balsa.client.RequestRejectedException;
import io.balsa.ranges.RangeBackup;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Restore;
import io.balsa.statemachine.RestoreEpoch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Verifies and restores a backup. */
public final class BackupReader {
    private static final int MOST_TRIES = 25;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Manifest manifest;
    private final Consumer<String> progress;

    public BackupReader(final Path folder, final Consumer<String> progress) throws IOException {
        manifest = Manifest.read(folder);
        this.progress = progress;
    }

    public RangeBackup verify() throws IOException {
        read("verifying", entries -> {});
        return manifest.content();
    }

    /**
     * The first commit closes the store to other clients, and the last one opens it. Each write also reads the mark. So a second run that is
     * late cannot overwrite what clients have written after the first one.
     *
     * @param client serves only this restore
     * @param target names the store of the client, once that has answered
     */
    public RangeBackup restore(final StoreClient client, final Supplier<StoreIdentity> target) throws IOException {
        final byte[] mark = RestoreMark.of(manifest.id());
        verify();
        if (manifest.source() == null) {
            progress.accept("warning: this backup of an earlier release does not name its cluster; unless the new store"
                    + " has another cluster.id, make sure that no host of the old store ever starts again");
        }
        // The old store, or an earlier restore of this backup, has given out later versions than that of the backup.
        final long version = RestoreEpoch.raised(manifest.content().version(), System.currentTimeMillis());
        client.restore(new Restore(manifest.id(), version, false));
        try {
            begin(client, mark, target);
            load(client, mark, version);
        } catch (final EndedByOther e) {
            client.await(() -> client.markRanges(false));
            throw e;
        }
        return manifest.content();
    }

    /** The groups of a new store get their command version a moment after their first leader. */
    private void begin(final StoreClient client, final byte[] mark, final Supplier<StoreIdentity> target) {
        for (int tries = 1; ; tries++) {
            try {
                client.run(tx -> putMark(tx, mark, target));
                client.await(() -> client.markRanges(true));
                return;
            } catch (final RequestRejectedException e) {
                if (!String.valueOf(e.getMessage()).contains(In.MALFORMED)) {
                    throw e;
                }
                if (tries == MOST_TRIES) {
                    throw new RequestRejectedException(
                            "a restore needs this release on all hosts; upgrade them, and remove"
                                    + " max.command.version from their settings (" + e.getMessage() + ")");
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    private void load(final StoreClient client, final byte[] mark, final long version) throws IOException {
        // The key of the mark is not reserved. If the backup has it, its value replaces the mark at the end.
        final AtomicReference<byte @Nullable []> displaced = new AtomicReference<>();
        read(
                "restoring",
                entries -> client.run(tx -> {
                    checkMark(tx, mark);
                    for (final Map.Entry<byte[], byte[]> entry : entries) {
                        if (Arrays.equals(entry.getKey(), RestoreMark.key())) {
                            displaced.set(entry.getValue());
                        } else {
                            tx.put(entry.getKey(), entry.getValue());
                        }
                    }
                    return true;
                }));
        // All keys are there, so a plain get may see them. After the last commit, an interruption could not be made up
        // for.
        client.await(() -> client.markRanges(false));
        client.restore(new Restore(manifest.id(), version, true));
        client.run(tx -> {
            checkMark(tx, mark);
            final byte[] value = displaced.get();
            if (value == null) {
                tx.delete(RestoreMark.key());
            } else {
                tx.put(RestoreMark.key(), value);
            }
            return true;
        });
    }

    private boolean putMark(final Transaction tx, final byte[] mark, final Supplier<StoreIdentity> target) {
        final byte[] found = tx.get(RestoreMark.key());
        if (!Arrays.equals(found, mark)) {
            RestoreMark.checkAbsent(found);
            if (!tx.scan(new byte[0], null, 1).isEmpty()) {
                throw new ClientException("the store has keys, and no restore is unfinished; restore into a new store");
            }
            final StoreIdentity source = manifest.source();
            if (source != null) {
                source.checkRestoreInto(target.get());
            }
        }
        tx.put(RestoreMark.key(), mark);
        return true;
    }

    private static void checkMark(final Transaction tx, final byte[] mark) {
        if (!Arrays.equals(tx.get(RestoreMark.key()), mark)) {
            throw new EndedByOther();
        }
    }

    private static final class EndedByOther extends ClientException {
        private static final long serialVersionUID = 1;

        EndedByOther() {
            super("another client has ended this restore; see the result of that client");
        }
    }

    private void read(final String name, final Consumer<List<Map.Entry<byte[], byte[]>>> blocks) throws IOException {
        final PartWork work = new PartWork();
        work.run(
                name,
                manifest.partCount(),
                progress,
                part -> Manifest.part(manifest.folder(), manifest.id(), part).read(block -> {
                    final List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>();
                    while (block.hasRemaining()) {
                        entries.add(Map.entry(field(block), field(block)));
                    }
                    blocks.accept(entries);
                    work.count(entries);
                }));
        final RangeBackup found = work.counted(manifest.content().version());
        if (!found.equals(manifest.content())) {
            throw new IOException("the backup is damaged: folder=" + manifest.folder() + ", found=" + found
                    + ", expected=" + manifest.content() + "; use another one");
        }
    }

    private static byte[] field(final ByteBuffer block) {
        final byte[] bytes = new byte[block.getInt()];
        block.get(bytes);
        return bytes;
    }
}
