package io.balsa.ranges.tools;

import io.balsa.ranges.Keys;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.backup.Pages;
import io.balsa.ranges.protocol.Key;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import io.balsa.tools.RecordLine;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that read and write keys. */
final class KeyCommands {
    private KeyCommands() {}

    private abstract static class OnKeys implements Runnable {
        @Mixin
        StoreOptions options;

        @Mixin
        KeyText text;
    }

    private abstract static class Reading extends OnKeys {
        final PrintStream out;

        @Option(names = "--json", description = "Print one JSON object per key.")
        boolean isJson;

        Reading(final PrintStream out) {
            this.out = out;
        }

        void println(final byte[] line) {
            out.writeBytes(line);
            out.println();
        }
    }

    @Command(name = "get", description = "Print the value of a key.")
    static final class Get extends Reading {
        @Parameters(paramLabel = "KEY")
        private String typed;

        Get(final PrintStream out) {
            super(out);
        }

        @Override
        public void run() {
            final byte[] key = text.key(typed);
            try (RangeStore store = options.open()) {
                final byte[] value = store.get(key);
                if (value == null) {
                    throw new ClusterException("no such key: " + Key.of(key));
                }
                println(isJson ? text.json(key, value) : text.shown(value));
            }
        }
    }

    @Command(name = "put", description = "Set the values of keys, in one transaction.")
    static final class Put extends OnKeys {
        @Parameters(
                paramLabel = "KEY VALUE",
                arity = "2..*",
                hideParamSyntax = true,
                description = "One or more pairs.")
        private List<String> words;

        @Override
        public void run() {
            if (words.size() % 2 != 0) {
                throw new IllegalArgumentException("the last key has no value: words=" + words.size()
                        + "; if a key or value contains spaces, put it in quotes");
            }
            final List<Map.Entry<byte[], byte[]>> entries = IntStream.range(0, words.size() / 2)
                    .mapToObj(i -> Map.entry(text.key(words.get(2 * i)), text.value(words.get(2 * i + 1))))
                    .toList();
            try (RangeStore store = options.open()) {
                store.run(tx -> {
                    entries.forEach(entry -> tx.put(entry.getKey(), entry.getValue()));
                    return true;
                });
            }
        }
    }

    @Command(name = "delete", description = "Delete keys, in one transaction. A missing key is no error.")
    static final class Delete extends OnKeys {
        @Parameters(paramLabel = "KEY", arity = "1..*")
        private List<String> words;

        @Override
        public void run() {
            final List<byte[]> keys = words.stream().map(text::key).toList();
            try (RangeStore store = options.open()) {
                store.run(tx -> {
                    keys.forEach(tx::delete);
                    return true;
                });
            }
        }
    }

    @Command(
            name = "scan",
            description = "Print keys with their values, as they were at one moment. A line break is shown as \\n.")
    static final class Scan extends Reading {
        @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "Only the keys that begin with it.")
        private String prefix = "";

        @Option(names = "--start", paramLabel = "KEY", description = "Only this key and higher ones.")
        private String start = "";

        @Option(names = "--end", paramLabel = "KEY", description = "Only the keys below this one.")
        private @Nullable String end;

        @Option(names = "--limit", paramLabel = "N", description = "Most keys; default: all.")
        private long limit = Long.MAX_VALUE;

        @Option(names = "--reverse", description = "Begin with the highest key.")
        private boolean isReversed;

        Scan(final PrintStream out) {
            super(out);
        }

        @Override
        public void run() {
            CommandLines.checkAtLeast("--limit", limit, 1);
            final Key lowest = Key.of(text.key(start));
            final Key highest = end == null ? Key.END : Key.of(text.key(end));
            if (highest.isBelow(lowest)) {
                throw new IllegalArgumentException("--end is below --start; swap them, also with --reverse");
            }
            final Key until = highest.min(endOf(text.key(prefix)));
            final Key from = lowest.max(Key.of(text.key(prefix))).min(until);
            try (RangeStore store = options.open();
                    Snapshot moment = store.snapshot()) {
                final Pages pages =
                        new Pages(moment, from.bytes(), until.isEnd() ? null : until.bytes(), isReversed, limit);
                while (pages.hasMore() && !out.checkError()) {
                    pages.next().forEach(entry -> print(entry.getKey(), entry.getValue()));
                }
            }
        }

        private void print(final byte[] key, final byte[] value) {
            if (isJson) {
                println(text.json(key, value));
            } else {
                RecordLine.print(out, "", text.shown(key), text.shown(value));
            }
        }

        private static Key endOf(final byte[] prefix) {
            final byte[] end = Keys.endOfBytes(prefix);
            return end == null ? Key.END : Key.of(end);
        }
    }
}
