package io.balsa.kv.tools;

import io.balsa.kv.KvClient;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.store.HistoryLimits;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scripts/cluster history}: prints earlier values, and sets how many the store keeps. */
@Command(
        name = "history",
        description =
                "Print the changes that the store remembers, oldest first; or set how much it remembers. A new store"
                        + " remembers nothing.")
final class HistoryCommand implements Callable<Integer> {
    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    @Parameters(
            arity = "0..1",
            paramLabel = "PREFIX",
            defaultValue = "",
            description = "Prefix of the keys; default: all.")
    private String prefix = "";

    @Option(
            names = "--show",
            paramLabel = "REVISION",
            description = "Print keys and values as they were at this revision.")
    private @Nullable Long shown;

    @Option(
            names = "--keep",
            paramLabel = "BYTES",
            description = "Keep this much history from now on: a number such as 64M, all, or none.")
    private @Nullable String keep;

    @Option(
            names = "--forget-before",
            paramLabel = "REVISION",
            description = "Forget all changes before this revision.")
    private @Nullable Long oldest;

    HistoryCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() {
        CommandLines.checkAtLeast("--show", shown, 1);
        CommandLines.checkAtLeast("--forget-before", oldest, 1);
        if (!prefix.isEmpty() && (keep != null || oldest != null)) {
            throw new IllegalArgumentException("the history is kept for all keys together: prefix=" + prefix
                    + "; use --keep and --forget-before without a prefix");
        }
        final @Nullable HistoryLimits limits = keep == null ? null : limits(keep);
        try (KvClient client = store.connect()) {
            if (limits != null) {
                client.limitHistory(limits);
            }
            if (oldest != null) {
                client.compact(oldest);
            }
            if (shown != null) {
                client.read(KvRead.of(KvRange.prefix(prefix)).revision(shown))
                        .records()
                        .forEach(record -> RecordLine.print(out, "", record.key(), record.value()));
            } else if (limits == null && oldest == null) {
                if (!client.state().limits().keepSomething()) {
                    throw new ClusterException("the store keeps no history; start it with: cluster history --keep 64M");
                }
                client.changes(KvRange.prefix(prefix), change -> WatchCommand.print(out, change));
            } else {
                out.println("OK revision=" + client.state().revision());
            }
        }
        return CommandLine.ExitCode.OK;
    }

    private static HistoryLimits limits(final String text) {
        if (text.equals("all")) {
            return HistoryLimits.EVERYTHING;
        }
        if (text.equals("none")) {
            return HistoryLimits.NOTHING;
        }
        if (!text.matches("[1-9][0-9]{0,8}[KMGkmg]?")) {
            throw new IllegalArgumentException("not a number of bytes: --keep=" + text + "; write 64M, all or none");
        }
        final int shift = "KMG".indexOf(Character.toUpperCase(text.charAt(text.length() - 1))) + 1;
        final String digits = shift > 0 ? text.substring(0, text.length() - 1) : text;
        return new HistoryLimits(Long.MAX_VALUE, Long.parseLong(digits) << (10 * shift), Long.MAX_VALUE);
    }
}
