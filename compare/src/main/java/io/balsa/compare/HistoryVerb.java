package io.balsa.compare;

import io.balsa.compare.build.Workplace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code versus history}. */
@Command(
        name = "versus history",
        description =
                "Shows the results of each compared commit, and which commits changed them. Builds with uncommitted changes, and jars without a commit, are not recorded.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class HistoryVerb implements Callable<Integer> {
    @Mixin
    private HistoryView view;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            defaultValue = Workplace.NAME,
            description = "Folder of the comparisons. Default: ${DEFAULT-VALUE}.")
    private Path output;

    private final Path root;

    /** Creates the command for the project in a directory. */
    public HistoryVerb(final Path root) {
        this.root = root;
    }

    @Override
    public Integer call() throws IOException {
        return view.show(root, Workplace.at(root.resolve(output)).folder());
    }
}
