package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.explorer.Mutant;
import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A simulation that never finds anything proves nothing. Each patch in {@code src/test/mutations} breaks one rule of the protocol. */
class PlantedBugsTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Path MUTATIONS = Path.of("src/test/mutations");
    private static final int MOST_SEEDS = 200;

    static List<Path> patches() throws IOException {
        try (Stream<Path> files = Files.list(MUTATIONS)) {
            return files.sorted().toList();
        }
    }

    /** {@code -Dbalsa.bugs=ONE,OTHER} limits the search to these bugs. */
    static List<Path> chosenPatches() throws IOException {
        final String names = System.getProperty("balsa.bugs");
        return names == null
                ? patches()
                : Stream.of(names.split(",", -1))
                        .map(name -> MUTATIONS.resolve(name + ".patch"))
                        .toList();
    }

    @ParameterizedTest
    @MethodSource("patches")
    void shouldFitTheSource(final Path patch) throws IOException {
        assertThat(Mutant.patched(patch, SOURCES)).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("chosenPatches")
    @EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
    void shouldBeFound(final Path patch) throws IOException, ReflectiveOperationException {
        final Method search =
                new Mutant(patch, SOURCES).load(getClass().getName()).getDeclaredMethod("search");
        search.setAccessible(true);

        final Object found = search.invoke(null);

        System.out.println(patch.getFileName() + ": " + found);
        assertThat(found).isNotNull();
    }

    /** Returns the first violation, or null. */
    static String search() {
        try {
            ModelTest.mergeAfterARead(false);
            ModelTest.mergeAfterARead(true);
        } catch (final SimViolation violation) {
            return "a merge after a read, " + violation.property();
        }
        for (long seed = 1; seed <= MOST_SEEDS; seed++) {
            try {
                new ModelRun(seed).run();
            } catch (final SimViolation violation) {
                return "seed " + seed + ", " + violation.property();
            }
        }
        return null;
    }
}
