package io.balsa.kv.tools.keys;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options {@code --at}, {@code --from} and {@code --read} of the commands that read keys. */
final class ReaderOption extends StoreOption {
    @Option(
            names = "--from",
            paramLabel = "NODE",
            description = "Read from this node; default: the leader, or any node with --read local.")
    private @Nullable Integer readerId;

    @Option(
            names = "--read",
            paramLabel = "MODE",
            converter = ReadModeOption.class,
            defaultValue = "linearizable",
            description = ReadModeOption.DESCRIPTION)
    private ReadMode mode = ReadMode.LINEARIZABLE;

    ReaderOption(final StoreClients clients) {
        super(clients);
    }

    @Override
    KvClient connect() {
        return connect(readerId, mode);
    }
}
