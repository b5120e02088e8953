package io.balsa.kv.tools.keys;

import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvSort;
import io.balsa.tools.RecordLine;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/cluster scan}: prints or counts the records of a range. */
@Command(
        name = "scan",
        description = "Print each key and its value, separated by a tab, in key order."
                + " All lines show one moment; if that is not possible, the command fails."
                + " A line break in a key or value is shown as \\n.")
public final class ScanCommand implements Callable<Integer> {
    @Mixin
    private final ReaderOption store;

    @Mixin
    private final RangeOption keys = new RangeOption();

    private final PrintStream out;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "0", description = "Maximum number of keys; 0 for all.")
    private int limit;

    @Option(names = "--keys", description = "Print only the keys.")
    private boolean keysOnly;

    @Option(names = "--count", description = "Print only the number of keys. This ignores --limit.")
    private boolean countOnly;

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            defaultValue = "key",
            description = "Sort by 'key' (default), 'value', 'created' (the revision that created the key),"
                    + " 'changed' (the revision of the last change), or 'changes' (the number of changes).")
    private String order = "key";

    @Option(names = "--reverse", description = "Sort in descending order.")
    private boolean isReversed;

    @Option(
            names = "--revisions",
            description = "Begin each line with three numbers: the revision that created the key, the one that last"
                    + " changed it, and the number of its changes.")
    private boolean withRevisions;

    public ScanCommand(final StoreClients clients, final PrintStream out) {
        store = new ReaderOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() {
        if (limit < 0) {
            throw new IllegalArgumentException(
                    "the limit is negative: --limit=" + limit + "; use 1 or more, or omit the option");
        }
        final KvRange range = keys.range();
        final KvSort sort = sort();
        if (countOnly) {
            return store.with(client ->
                    out.println(client.read(KvRead.of(range).countOnly()).count()));
        }
        final KvRead read = KvRead.of(range).sortedBy(sort, isReversed).limit(limit);
        return store.with(client -> client.read(keysOnly ? read.keysOnly() : read, this::print));
    }

    private void print(final KvRecord record) {
        final String numbers =
                record.createRevision() + "\t" + record.modRevision() + "\t" + record.changeCount() + "\t";
        RecordLine.print(out, withRevisions ? numbers : "", record.key(), keysOnly ? null : record.value());
    }

    private KvSort sort() {
        return switch (order) {
            case "key" -> KvSort.KEY;
            case "value" -> KvSort.VALUE;
            case "created" -> KvSort.CREATE_REVISION;
            case "changed" -> KvSort.MOD_REVISION;
            case "changes" -> KvSort.CHANGE_COUNT;
            default ->
                throw new IllegalArgumentException(
                        "no such order: --sort=" + order + "; use key, value, created, changed or changes");
        };
    }
}
