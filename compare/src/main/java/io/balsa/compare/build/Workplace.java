package io.balsa.compare.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The folder for all files of Versus. It contains a {@code .gitignore}, so git ignores it.
 *
 * <pre>
 *   builds/        {@link BuildStore}
 *   comparisons/   one directory per comparison
 *   flames/        differential flame graphs
 *   reports/       pages about result files
 *   history.*      the results of each commit
 * </pre>
 */
public record Workplace(Path folder) {
    /** Default name of the folder, in the root of the project. */
    public static final String NAME = ".versus";

    /** Returns the folder, and creates it if necessary. */
    public static Workplace at(final Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve(".gitignore"), "*\n");
        }
        return new Workplace(folder);
    }

    /** Returns the store of kept builds. */
    public BuildStore builds() {
        return new BuildStore(folder.resolve("builds"));
    }

    /** Returns a builder that keeps its builds here. */
    public ProjectBuilder builder(final Path root, final Recipe recipe, final Consumer<String> progress) {
        return new ProjectBuilder(root, builds(), folder.resolve("trees"), recipe, progress);
    }

    /** Returns the parent directory of all comparisons. */
    public Path comparisons() {
        return folder.resolve("comparisons");
    }
}
