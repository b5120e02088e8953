package io.balsa.kv.tools.keys;

import io.balsa.kv.KvClient;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import io.balsa.tools.RecordLine;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.agrona.SystemUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/cluster history}: prints earlier values of keys, or sets how much history the store keeps. */
@Command(
        name = "history",
        description = "Print the history of changes, oldest first;"
                + " or set how much history the store keeps. A new store keeps no history.")
public final class HistoryCommand implements Callable<Integer> {
    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    @Mixin
    private final RangeOption keys = new RangeOption();

    @Option(
            names = "--show",
            paramLabel = "REVISION",
            description = "Print keys and values as they were at this revision.")
    private @Nullable Long shown;

    @Option(
            names = "--keep",
            paramLabel = "BYTES",
            description = "Keep this much history from now on: a size such as 64M, or 'all', or 'none'.")
    private @Nullable String keep;

    @Option(
            names = "--keep-revisions",
            paramLabel = "N",
            description = "Keep about this many revisions from now on. This replaces all earlier limits.")
    private @Nullable Long keptRevisions;

    @Option(
            names = "--keep-seconds",
            paramLabel = "SECONDS",
            description = "Keep changes for about this long from now on. This replaces all earlier limits.")
    private @Nullable Integer keptSeconds;

    @Option(
            names = "--forget-before",
            paramLabel = "REVISION",
            description = "Forget all changes before this revision.")
    private @Nullable Long oldest;

    public HistoryCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() {
        CommandLines.checkAtLeast("--show", shown, 1);
        CommandLines.checkAtLeast("--forget-before", oldest, 1);
        final KvRange range = keys.range();
        final @Nullable HistoryLimits limits = limits();
        if (!keys.isAll() && (limits != null || oldest != null)) {
            throw new IllegalArgumentException("a history limit cannot apply to only some keys: keys=" + range
                    + "; use --keep and --forget-before without a prefix");
        }
        try (KvClient client = store.connect()) {
            if (limits != null) {
                client.limitHistory(limits);
            }
            if (oldest != null) {
                client.compact(oldest);
            }
            if (shown != null) {
                client.read(KvRead.of(range).revision(shown))
                        .records()
                        .forEach(record -> RecordLine.print(out, "", record.key(), record.value()));
            } else if (limits == null && oldest == null) {
                if (!client.state().limits().keepSomething()) {
                    throw new ClusterException(
                            "the store keeps no history; turn the history on with: cluster history --keep 64M");
                }
                client.changes(range, change -> WatchCommand.print(out, change));
            } else {
                out.println("OK revision=" + client.state().revision());
            }
        }
        return CommandLine.ExitCode.OK;
    }

    /** Returns null if the user sets no limit. */
    private @Nullable HistoryLimits limits() {
        CommandLines.checkAtLeast("--keep-revisions", keptRevisions, 1);
        CommandLines.checkAtLeast("--keep-seconds", keptSeconds, 1);
        if (keptRevisions == null && keptSeconds == null && (keep == null || keep.equals("none"))) {
            return keep == null ? null : HistoryLimits.NOTHING;
        }
        if ("none".equals(keep)) {
            throw new IllegalArgumentException("--keep none cannot be used with --keep-revisions or --keep-seconds");
        }
        return new HistoryLimits(
                keptRevisions == null ? Long.MAX_VALUE : keptRevisions,
                keep == null || keep.equals("all") ? Long.MAX_VALUE : bytes(keep),
                keptSeconds == null ? Long.MAX_VALUE : TimeUnit.SECONDS.toMillis(keptSeconds));
    }

    private static long bytes(final String text) {
        if (!text.matches("[1-9][0-9]{0,8}[KMGkmg]?")) {
            throw new IllegalArgumentException("not a number of bytes: --keep=" + text + "; write 64M, all or none");
        }
        return SystemUtil.parseSize("--keep", text);
    }
}
