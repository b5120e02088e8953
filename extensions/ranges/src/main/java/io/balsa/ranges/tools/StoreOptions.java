package io.balsa.ranges.tools;

import io.balsa.client.ClientConfig;
import io.balsa.ranges.RangeStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose a store. */
final class StoreOptions {
    @Option(
            names = "--at",
            paramLabel = "ADDRESSES",
            description = "Some hosts, as HOST:PORT,HOST:PORT, or the settings file of a host;"
                    + " default: the variable BALSA_AT, and then the cluster of 'start'.")
    private @Nullable String addresses;

    @Option(names = "--dir", paramLabel = "DIR", description = LocalCluster.FOLDER_HELP)
    private @Nullable Path folder;

    ClientConfig config() {
        if (addresses != null && folder != null) {
            throw new IllegalArgumentException("--at and --dir both name a store; omit one");
        }
        return ClientConfig.of(addresses == null ? new LocalCluster(folder).prepareClient() : addresses);
    }

    RangeStore open() {
        return RangeStore.open(config());
    }
}
