package io.balsa.rig.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.balsa.rig.JavaProgram;
import io.balsa.rig.Shell;
import io.balsa.rig.limits.ControlGroup.Controller;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

@OnlyOnLinux("affinity and control groups")
@Slow
class OwnProcessorsTest {
    /** Prints the cores of a child. */
    static final class Confined {
        public static void main(final String[] arguments) throws IOException {
            OwnProcessors.confine(1);
            System.out.println(Shell.run("grep", "Cpus_allowed_list", "/proc/self/status"));
        }
    }

    /** Computes until its quota has stopped it, and prints its group. */
    static final class Limited {
        public static void main(final String[] arguments) throws IOException {
            OwnProcessors.limit(0.1);
            while (OwnProcessors.throttledNs() == 0) {
                Thread.onSpinWait();
            }
            System.out.println(ControlGroup.containing(Path.of("/proc/self"), Controller.PROCESSOR)
                    .folder());
        }
    }

    private static String run(final Class<?> main) throws IOException {
        return Shell.run(JavaProgram.of(main).lightCommand().toArray());
    }

    @Test
    void shouldReadSingleCoresAndRanges() {
        assertThat(OwnProcessors.parse("\t0-2,5,10-11")).containsExactly(0, 1, 2, 5, 10, 11);
    }

    @Test
    void shouldConfineLaterChildrenToTheLastCore() throws IOException {
        final List<Integer> cores = OwnProcessors.allowed();

        assertThat(run(Confined.class)).endsWith("\t" + cores.get(cores.size() - 1));
    }

    @Test
    void shouldEnforceAQuotaAndRemoveItsGroupAfterTheEnd() throws IOException {
        try (Container probe = Container.open(new Limits(0, 0.5, 0))) {
            assumeThat(probe.gaps()).as("needs control groups").isEmpty();
        }

        final Path group = Path.of(run(Limited.class));

        assertThat(group.getFileName().toString()).startsWith("balsa-rig-");
        Spin.poll(() -> !Files.exists(group));
    }
}
