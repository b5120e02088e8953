package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.platform.SampleRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that do not reach the measured code. */
class SameBytesTest {
    private static final String NO_CONSTANTS = "\0".repeat(10);

    @TempDir
    private Path folder;

    @Test
    void shouldRefuseAnOldLibraryWhenOnlyStampsAndBenchmarksDiffer() throws Exception {
        final SampleRepository repository = SampleRepository.in(folder);
        final Arm then = arm(repository.commit("old"));
        refuse(then, then);
        refuse(then, arm(repository.commit("Unmeasured.java")));
        final String changed = repository.commit("Library.java");
        refuse(then, arm(changed, "Library$Nested.class"));

        assertThatThrownBy(() -> refuse(then, arm(changed, "version.txt", "Bench_jmhTest.class")))
                .hasMessageContaining("changed=[Library.java]");
    }

    @Test
    void shouldNameChangedClassesThatAreLentWithTheBenchmarks() throws IOException {
        final List<String> remarks = new ArrayList<>();

        BenchmarkCode.onOldLibrary(arm("old"), arm("new", "Bench_jmhTest.class", "Library.class"), folder, remarks);

        assertThat(remarks).anyMatch(one -> one.endsWith("not measured: Library.class"));
    }

    private void refuse(final Arm then, final Arm now) throws IOException {
        SameBytes.refuseOldLibrary(new Commits(folder), then, now, BenchmarkModule.of(now.jar()));
    }

    private Arm arm(final String commit, final String... changed) throws IOException {
        final Path classes = Files.createTempDirectory(folder, "classes");
        Files.writeString(classes.resolve("Library.class"), NO_CONSTANTS);
        for (final String file : changed) {
            Files.writeString(classes.resolve(file), NO_CONSTANTS + commit);
        }
        return new Arm("A", commit, commit, classes, List.of(), false);
    }
}
