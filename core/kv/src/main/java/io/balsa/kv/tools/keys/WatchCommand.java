package io.balsa.kv.tools.keys;

import io.balsa.kv.KvChange;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvWatch;
import io.balsa.kv.KvWatcher;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import io.balsa.tools.RecordLine;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/cluster watch}: prints the changes of keys as they happen. */
@Command(
        name = "watch",
        description =
                "Print changes as they happen, until you press Ctrl-C. Each line has these fields, separated by tabs:"
                        + " the revision, 'put' or 'delete', the key, and the value."
                        + " A line break in a key or value is shown as \\n.")
public final class WatchCommand implements Callable<Integer> {
    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    @Mixin
    private final RangeOption keys = new RangeOption();

    @Option(names = "--since", paramLabel = "REVISION", description = "Start with the changes of this revision.")
    private @Nullable Long since;

    @Option(names = "--count", paramLabel = "N", description = "Exit after N changes.")
    private @Nullable Integer count;

    @Option(
            names = "--progress",
            paramLabel = "SECONDS",
            description = "At this interval, also print the revision up to which all changes were printed.")
    private @Nullable Integer progressSeconds;

    public WatchCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() throws InterruptedException {
        CommandLines.checkAtLeast("--since", since, 1);
        CommandLines.checkAtLeast("--count", count, 1);
        CommandLines.checkAtLeast("--progress", progressSeconds, 1);
        final KvRange range = keys.range();
        final Printer printer = new Printer(out, count == null ? Long.MAX_VALUE : count);
        try (KvClient client = store.connect()) {
            // Check the user's rights with a read, which fails if the user lacks the rights. A watch would not fail: it
            // would wait silently until the user gets the rights.
            client.read(KvRead.of(range).countOnly());
            final KvWatch watch = since == null ? client.watch(range, printer) : client.watch(range, since, printer);
            final long intervalSeconds = progressSeconds == null ? Long.MAX_VALUE : progressSeconds;
            while (!printer.ended.await(intervalSeconds, TimeUnit.SECONDS)) {
                printer.printProgress(watch.revision());
            }
        }
        if (printer.oldestRevision > 0) {
            throw new ClusterException(
                    "the requested changes are no longer in the history: oldest revision=" + printer.oldestRevision
                            + "; start at that revision, or keep more history: cluster history --keep BYTES");
        }
        return CommandLine.ExitCode.OK;
    }

    /** Prints a line per change. */
    private static final class Printer implements KvWatcher {
        private final PrintStream out;
        private final CountDownLatch ended = new CountDownLatch(1);
        private long left;
        private volatile long oldestRevision;

        Printer(final PrintStream out, final long count) {
            this.out = out;
            left = count;
        }

        /**
         * Prints the revision up to which all changes were printed. Prints nothing once the requested number of changes is reached, because
         * the revision could then include changes that were not printed.
         */
        synchronized void printProgress(final long revision) {
            if (left > 0) {
                out.println(revision + "\tprogress");
            }
            if (out.checkError()) {
                ended.countDown();
            }
        }

        @Override
        public synchronized boolean onChanges(final List<KvChange> changes, final long revision) {
            for (final KvChange change : changes) {
                if (left > 0) {
                    left--;
                    print(out, change);
                }
            }
            if (left == 0 || out.checkError()) {
                ended.countDown();
            }
            return true;
        }

        @Override
        public void onCompacted(final long oldest) {
            oldestRevision = oldest;
            ended.countDown();
        }
    }

    static void print(final PrintStream out, final KvChange change) {
        final KvRecord record = change.record();
        RecordLine.print(
                out,
                change.revision() + (change.isDelete() ? "\tdelete\t" : "\tput\t"),
                record.key(),
                change.isDelete() ? null : record.value());
        out.flush();
    }
}
