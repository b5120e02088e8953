package io.balsa.compare.fork;

import java.nio.file.Path;
import java.util.Map;

/**
 * Where the forks of an arm run.
 *
 * @param root stands for the root of the repository
 * @param modules for each module of the build, a copy with the working folder and the settings that its forks get
 */
public record Site(Path root, Map<BenchmarkModule, BenchmarkModule> modules) {
    /** The forks run in the current folder, with the settings of their build. */
    public static final Site CURRENT = new Site(Path.of("").toAbsolutePath(), Map.of());

    BenchmarkModule placed(final BenchmarkModule module) {
        return modules.getOrDefault(module, module);
    }
}
