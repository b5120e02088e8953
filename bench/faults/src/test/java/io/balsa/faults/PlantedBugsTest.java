package io.balsa.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import io.balsa.consensus.explorer.Mutant;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Shell;
import io.balsa.testing.Checkout;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the run of each system can fail. The bugs are those that the simulations must find, too. */
@Thorough
@Timeout(660)
class PlantedBugsTest {
    private static final Path HOME = Path.of("../..");

    @ParameterizedTest
    @CsvSource({
        // After a blackout, other commands take the indexes of the lost ones. A server may show that before a client.
        "node, core/simulator/src/test/mutations/nodes/log-written-and-not-forced, durability|linearizability|state machine safety",
        "hosts, core/simulator/src/test/mutations/nodes/duplicate-applied, exactly once|state machine safety",
        "etcd, core/simulator/src/test/mutations/nodes/read-not-confirmed-by-the-leader, linearizability",
        "ranges, extensions/ranges/src/test/mutations/prepare-misses-a-change, wrong answer|cycle|lost append|diverging reads"
    })
    void shouldFindTheBug(final String system, final String bug, final String properties, @TempDir final Path folder)
            throws IOException {
        assumeThatCode(() -> Shell.run("unshare", "--net", "--mount", "nft", "list", "ruleset"))
                .as("needs root and nftables")
                .doesNotThrowAnyException();
        new Mutant(
                        HOME.resolve(bug + ".patch"),
                        Checkout.sourceFolders("consensus", "core", "ranges").toArray(Path[]::new))
                .writeTo(folder.resolve("classes"));
        final JavaProgram program = JavaProgram.of(FaultsCommand.class, system, "--seconds", "60", "--seed", "1");
        final List<Path> classPath = new ArrayList<>(program.classPath());
        classPath.add(0, folder.resolve("classes"));
        final List<String> command = new ArrayList<>(List.of("unshare", "--net", "--mount"));
        command.addAll(program.withClassPath(classPath).lightCommand("-Djava.io.tmpdir=" + folder));

        try (Child run = Child.start(command, folder.resolve("output"))) {
            final int exitCode = run.awaitExit(Duration.ofMinutes(10));

            assertThat(Files.readString(folder.resolve("output"))).containsPattern("FAILED, (" + properties + "): ");
            assertThat(exitCode).isOne();
        }
    }
}
