package io.balsa.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Disk;
import io.balsa.simulation.service.ComparedMachine;
import io.balsa.simulation.service.ServiceMachines;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes compare their states while they crash, load snapshots, lose their connections and get a new build. */
@Slow
class ComparedStatesTest {
    private static final int WRONG_NODE = 2;
    private static final int WRONG_FROM = 50;
    private static final Pattern REPORT =
            Pattern.compile("node (\\d) and node (\\d) .* their states differ: last equal index=(\\d+), first different"
                    + " index=(\\d+);.*");

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    /** Some commands fail on purpose. */
    @RegisterExtension
    private final CapturedLog failedCommands = new CapturedLog("io.balsa.statemachine");

    /** @param wrongFrom index of the first command after which the state of one node is wrong */
    private record Compared(long wrongFrom) implements ServiceMachines {
        @Override
        public StateMachine create(final int nodeId, final int build, final StateMachine registers, final Disk disk) {
            // A run ends only when every voter can lead, so the quarantine must end.
            return wrongFrom == Long.MAX_VALUE
                    ? new ComparedMachine(registers, build, wrongFrom)
                    : new ComparedMachine(
                            registers,
                            index -> nodeId == WRONG_NODE && index >= wrongFrom && index < 3 * wrongFrom ? 1 : 0);
        }

        @Override
        public long entriesBetweenComparisons() {
            return 10;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportNothingWhenAllReplicasAreRight(final boolean isUpgrade) {
        Seeds.forEach(ComparedStatesTest.class, 5, seed -> {
            assertThat(ServiceRun.of(seed, isUpgrade).execute(new Compared(Long.MAX_VALUE)))
                    .isNull();

            assertThat(log.linesWith("their states differ")).isEmpty();
        });
    }

    @Test
    void shouldReportOnlyTheReplicaThatIsWrong() {
        Seeds.forEach(ComparedStatesTest.class, 5, seed -> {
            final int before = log.linesWith("their states differ").size();

            assertThat(ServiceRun.of(seed, false).execute(new Compared(WRONG_FROM)))
                    .isNull();

            assertThat(log.linesWith("their states differ").stream().skip(before))
                    .isNotEmpty()
                    .allSatisfy(line -> {
                        final Matcher report = REPORT.matcher(line);
                        assertThat(report.matches()).isTrue();
                        assertThat(Integer.parseInt(report.group(1)) == WRONG_NODE)
                                .isNotEqualTo(Integer.parseInt(report.group(2)) == WRONG_NODE);
                        assertThat(Long.parseLong(report.group(4))).isGreaterThanOrEqualTo(WRONG_FROM);
                    });
        });
    }
}
