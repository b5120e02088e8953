package io.balsa.bench;

import io.balsa.bench.compare.ClusterBuilds;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.comparison.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Chooses the project whose commits a command builds: a user's service under {@link ServiceBench}, and otherwise Balsa. */
final class Projects {
    private Projects() {}

    /** @param dataPlace directory for the nodes' data; created if missing */
    static ClusterBuilds open(final CommandSpec command, final Path home, final Profile profile, final Path dataPlace)
            throws IOException, InterruptedException {
        final Optional<Recipe> recipe = ServiceOptions.of(command).map(ServiceOptions::recipe);
        Files.createDirectories(dataPlace);
        final SharedOptions defaults = new SharedOptions();
        return recipe.isPresent()
                ? new ServiceComparison(home, profile, dataPlace, defaults).building(recipe.get())
                : new Comparisons(Suite.find(home, dataPlace), profile, dataPlace, defaults);
    }
}
