package io.balsa.bench;

import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.report.LimitReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures how long the hardware alone needs for a typical durable commit. */
@Command(
        name = "limit",
        description = {
            "Measures the disk and the loopback network several times."
                    + " Prints how long the hardware alone, without Balsa, needs for a typical durable command.",
            "Exit codes: 0 measured; 3 the disk or the loopback network cannot be measured; 64 usage error."
        },
        mixinStandardHelpOptions = true)
final class LimitCommand implements Callable<Integer> {
    private static final double NS_PER_SECOND = 1e9;
    private static final int MESSAGE_BYTES = 256;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "A directory on the disk to measure. Default: results.")
    private @Nullable Path dataDirectory;

    @Option(
            names = "--looks",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of measurements. Default: ${DEFAULT-VALUE}.")
    private int looks;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "1.5",
            description = "Duration of each measurement. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    private LimitCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (looks < 1 || !(seconds > 0)) {
            throw new ParameterException(
                    spec.commandLine(), "nothing to measure: --looks=" + looks + ", --seconds=" + seconds);
        }
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final Path data = dataDirectory == null ? home.resolve("results") : dataDirectory;
        Files.createDirectories(data);
        System.out.printf("%d measurements, about %.0f s%n", looks, looks * seconds);
        final List<MachineProbe> probes = new ArrayList<>();
        final long startNs = System.nanoTime();
        for (int i = 0; i < looks; i++) {
            final double atSeconds = (System.nanoTime() - startNs) / NS_PER_SECOND;
            probes.add(MachineProbe.take(
                    "look " + (i + 1), atSeconds, data, MESSAGE_BYTES, Math.round(seconds * NS_PER_SECOND)));
        }
        System.out.print(LimitReport.render(probes));
        return 0;
    }
}
