package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.explorer.Mutant;
import io.balsa.consensus.explorer.PlantedBug;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.command.SeedSearch;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A simulation that never finds anything proves nothing. Each patch in {@code src/test/mutations} breaks one rule of the protocol.
 *
 * <p>{@code -Dbalsa.bugs=ONE,OTHER} plants only these bugs. {@code -Dbalsa.count=40} tries so many seeds, and a quarter must find each bug.
 */
class PlantedBugsTest {
    private static final Path HOME = Path.of("../..");
    private static final @Nullable Long COUNT = Long.getLong("balsa.count");
    /** The seeds that violate nothing without a bug. One seed often finds many bugs. */
    private static final Set<Long> CLEAN_SEEDS = new HashSet<>();

    static Stream<PlantedBug> bugs() throws IOException {
        final String names = System.getProperty("balsa.bugs");
        return names == null
                ? PlantedBug.all(HOME).stream().filter(bug -> bug.name().startsWith(PlantedBug.RANGES))
                : Stream.of(names.split(",", -1)).map(name -> new PlantedBug(HOME, PlantedBug.RANGES + name));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Thorough
    void shouldBeFound(final PlantedBug bug) throws IOException, ReflectiveOperationException {
        final Mutant.Probe probe = bug.plant().probe(PlantedBugsTest.class, "violated");
        final LongFunction<@Nullable String> run = seed -> (String) probe.call(seed);

        final SeedSearch search = COUNT == null ? SeedSearch.find(run) : SeedSearch.count(COUNT, run);

        System.out.println(bug + ": " + search);
        assertThat(search.isCaught()).as("%s: %s", bug, search).isTrue();
        if (!CLEAN_SEEDS.contains(search.firstSeed())) {
            assertThat(violated(search.firstSeed()))
                    .as("seed %d without the bug", search.firstSeed())
                    .isNull();
            CLEAN_SEEDS.add(search.firstSeed());
        }
    }

    /** Returns the property that the model violates with a seed, or null. */
    static @Nullable String violated(final long seed) {
        try {
            new ModelRun(seed).run();
            return null;
        } catch (final SimViolation violation) {
            return violation.property();
        }
    }
}
