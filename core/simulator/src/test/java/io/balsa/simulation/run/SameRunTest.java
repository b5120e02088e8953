package io.balsa.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Thorough;
import io.balsa.testing.Thoroughness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A seed gives the same run in another process. So a run does not depend on the memory addresses of objects, or on the machine. */
@ExtendWith(QuietNodes.class)
@Thorough
class SameRunTest {
    private static final List<String> PLANS = List.of("storm", "ambush", "loss", "overload", "callers", "stories");

    /** Prints the values that the test compares, for the plans with these names. */
    public static void main(final String[] plans) {
        Logger.getLogger("io.balsa").setLevel(Level.OFF);
        System.out.println(hashes(plans));
    }

    private static String hashes(final String... plans) {
        return Stream.of(plans)
                .map(plan -> RunSpec.of(3, FaultPlan.of(plan), 3).run(RunTrace.NONE))
                .map(result -> Long.toHexString(result.hash()))
                .collect(Collectors.joining(" "));
    }

    @Test
    void shouldGiveTheSameRunInAnotherProcess() throws IOException, InterruptedException {
        final String[] plans =
                PLANS.subList(0, Thoroughness.cases(1, PLANS.size())).toArray(String[]::new);
        final Process other = new ProcessBuilder(ChildJvm.command(List.of(), SameRunTest.class, plans))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        final String itsHashes = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(other.waitFor()).isZero();
        assertThat(itsHashes.strip()).isEqualTo(hashes(plans));
    }
}
