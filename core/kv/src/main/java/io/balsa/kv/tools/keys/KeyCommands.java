package io.balsa.kv.tools.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvEntry;
import io.balsa.kv.KvWrite;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code scripts/cluster} that read and write single keys. */
public final class KeyCommands {
    private KeyCommands() {}

    @Command(name = "get", description = "Print only the value of a key.")
    public static final class Get implements Callable<Integer> {
        @Mixin
        private final ReaderOption store;

        private final PrintStream out;

        @Parameters(paramLabel = "KEY")
        private String key = "";

        public Get(final StoreClients clients, final PrintStream out) {
            store = new ReaderOption(clients);
            this.out = out;
        }

        @Override
        public Integer call() {
            return store.with(client -> {
                final KvEntry entry = client.get(bytes(key));
                if (entry == null) {
                    throw new ClusterException("no such key: " + key);
                }
                out.writeBytes(entry.value());
                out.println();
            });
        }
    }

    /** A command that changes one key. */
    private abstract static class Write implements Callable<Integer> {
        @Mixin
        final StoreOption store;

        private final PrintStream out;

        @Parameters(index = "0", paramLabel = "KEY")
        String key = "";

        Write(final StoreClients clients, final PrintStream out) {
            store = new StoreOption(clients);
            this.out = out;
        }

        /** @param otherwise the error message to use if the write was not applied */
        final void print(final KvWrite write, final String otherwise) {
            if (!write.isApplied()) {
                throw new ClusterException(otherwise);
            }
            out.println(write.version() == 0 ? "OK" : "OK version=" + write.version());
        }
    }

    @Command(name = "put", description = "Set the value of a key.")
    public static final class Put extends Write {
        @Parameters(index = "1", paramLabel = "VALUE")
        private String value = "";

        public Put(final StoreClients clients, final PrintStream out) {
            super(clients, out);
        }

        @Override
        public Integer call() {
            return store.with(client -> print(client.put(bytes(key), bytes(value)), ""));
        }
    }

    @Command(name = "append", description = "Append to the value of a key.")
    public static final class Append extends Write {
        @Parameters(index = "1", paramLabel = "VALUE")
        private String value = "";

        public Append(final StoreClients clients, final PrintStream out) {
            super(clients, out);
        }

        @Override
        public Integer call() {
            return store.with(client -> print(client.append(bytes(key), bytes(value)), ""));
        }
    }

    @Command(
            name = "delete",
            description = "Remove a key. To add a condition, write: delete KEY EXPECTED, or delete KEY --version N.")
    public static final class Delete extends Write {
        @Parameters(index = "1", arity = "0..1", paramLabel = "EXPECTED", description = "The key must have this value.")
        private @Nullable String expected;

        @Option(names = "--version", paramLabel = "N", description = "The key must have this version.")
        private @Nullable Long version;

        public Delete(final StoreClients clients, final PrintStream out) {
            super(clients, out);
        }

        @Override
        public Integer call() {
            CommandLines.checkAtLeast("--version", version, 0);
            if (expected != null && version != null) {
                throw new IllegalArgumentException("write one of: delete KEY EXPECTED, delete KEY --version N");
            }
            return store.with(client -> {
                final KvWrite write = expected != null
                        ? client.compareAndDelete(bytes(key), bytes(expected))
                        : version != null ? client.compareAndDelete(bytes(key), version) : client.delete(bytes(key));
                print(
                        write,
                        write.version() == 0
                                ? "no such key: " + key
                                : "not as expected: " + key + " has version " + write.version());
            });
        }
    }

    @Command(
            name = "cas",
            description = "Set the value of a key if a condition is met. Write one of: cas KEY EXPECTED VALUE, "
                    + "cas KEY VALUE --version N, or cas KEY VALUE --absent.")
    public static final class Cas extends Write {
        @Parameters(index = "1..*", arity = "1..2", paramLabel = "[EXPECTED] VALUE")
        private List<String> values = List.of();

        @Option(names = "--version", paramLabel = "N", description = "The key must have this version.")
        private @Nullable Long version;

        @Option(names = "--absent", description = "The key must not exist.")
        private boolean absent;

        public Cas(final StoreClients clients, final PrintStream out) {
            super(clients, out);
        }

        @Override
        public Integer call() {
            CommandLines.checkAtLeast("--version", version, 0);
            final boolean byVersion = version != null || absent;
            if ((version != null && absent) || values.size() != (byVersion ? 1 : 2)) {
                throw new IllegalArgumentException(
                        "exactly one condition is needed; write one of: cas KEY EXPECTED VALUE, cas KEY VALUE --version N, cas"
                                + " KEY VALUE --absent");
            }
            final byte[] value = bytes(values.get(values.size() - 1));
            return store.with(client -> {
                final KvWrite write = byVersion
                        ? client.compareAndSet(bytes(key), version == null ? 0 : version, value)
                        : client.compareAndSet(bytes(key), bytes(values.get(0)), value);
                print(
                        write,
                        "not as expected: " + key
                                + (write.version() == 0 ? " does not exist" : " has version " + write.version()));
            });
        }
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}
