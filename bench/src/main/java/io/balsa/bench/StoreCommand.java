package io.balsa.bench;

import io.balsa.bench.store.Cost;
import io.balsa.bench.store.StoreRequests;
import io.balsa.statemachine.StateMemory;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows the cost of each request to stores of several sizes. */
@Command(
        name = "store",
        description = "Sends every kind of request to a small and a large key-value store, and shows time, longest step"
                + " and memory. Takes one or two minutes, and needs 4 GB for five million keys.",
        footer = {"", StoreCommand.LEGEND},
        mixinStandardHelpOptions = true)
final class StoreCommand implements Callable<Integer> {
    static final String LEGEND = "A step is one call of the state machine; a node does nothing else meanwhile.%n"
            + "  ms       processor time of all steps of a request, without network, log and garbage collection%n"
            + "  longest  the longest step in ms%n"
            + "  heap KiB the most heap that one step has allocated%n"
            + "  MiB      memory of the store outside the heap, afterwards%n";

    private static final int WARM_UP_KEYS = 200_000;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--keys",
            paramLabel = "COUNT",
            split = ",",
            defaultValue = "500000,5000000",
            description = "Sizes of the stores. Default: ${DEFAULT-VALUE}.")
    private int[] sizes;

    @Option(
            names = "--response-bytes",
            paramLabel = "BYTES",
            defaultValue = "65536",
            description = "The node setting max.response.bytes. Default: ${DEFAULT-VALUE}.")
    private int responseBytes;

    private StoreCommand() {}

    @Override
    public Integer call() {
        final long mostKeys = Math.min(1_000_000_000, StateMemory.machineBytes() / 4 * 3 / StoreRequests.BYTES_PER_KEY);
        if (sizes.length == 0 || Arrays.stream(sizes).anyMatch(keys -> keys < 1_000 || keys > mostKeys)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--keys must be 1000 to " + mostKeys + " with this machine's memory: found="
                            + Arrays.toString(sizes));
        }
        if (responseBytes < 16 << 10 || responseBytes > 8 << 20) {
            throw new ParameterException(
                    spec.commandLine(), "--response-bytes must be 16384 to 8388608: found=" + responseBytes);
        }
        measure("warming up with", Math.min(WARM_UP_KEYS, sizes[0]));
        print(Arrays.stream(sizes).mapToObj(keys -> measure("measuring", keys)).toList());
        return 0;
    }

    private List<Cost> measure(final String activity, final int keys) {
        final PrintWriter progress = spec.commandLine().getErr();
        final List<Cost> costs = new ArrayList<>();
        progress.printf("%s %,d keys ", activity, keys).flush();
        StoreRequests.run(keys, responseBytes, cost -> {
            costs.add(cost);
            progress.append('.').flush();
        });
        progress.println();
        return costs;
    }

    private void print(final List<List<Cost>> stores) {
        final PrintWriter out = spec.commandLine().getOut();
        out.printf("%-33s", "");
        Arrays.stream(sizes).forEach(keys -> out.printf(" |%,35d keys", keys));
        out.printf("%n%-33s%s%n", "request", " |        ms  steps longest heap KiB   MiB".repeat(sizes.length));
        for (int row = 0; row < stores.get(0).size(); row++) {
            out.printf("%-33s", stores.get(0).get(row).request());
            for (final List<Cost> store : stores) {
                final Cost cost = store.get(row);
                out.printf(
                        " |%10.4f %6d %7.2f %8d %5d",
                        cost.timeMs(), cost.steps(), cost.longestMs(), cost.heapBytes() >> 10, cost.storeBytes() >> 20);
            }
            out.println();
        }
        out.printf("%n" + LEGEND).flush();
    }
}
