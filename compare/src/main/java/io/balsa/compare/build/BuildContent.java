package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The classes and resources of a build, as checksums by name. A name can have several versions, in different jars. */
final class BuildContent {
    private static final Pattern FOR_A_JDK = Pattern.compile("^META-INF/versions/\\d+/");

    /** No class loader reads these files. {@link NestedJars} has put the content of its folders on the class path. */
    private static final Pattern UNUSED = Pattern.compile("(BOOT|WEB)-INF/.*|(.*/)?module-info\\.class");

    /** What the build has compiled; empty if that is unknown. */
    final Versions compiled = new Versions();

    /** What is on the class path of any module. */
    final Versions packaged = new Versions();

    /** What the other build has lent to this one. */
    final Versions lent = new Versions();

    /** The resources on the class path of each module, by the module's name. */
    final Map<List<String>, Versions> resources = new HashMap<>();

    /** The content of each element of a class path, by its real path. */
    final Map<Path, Versions> elements = new LinkedHashMap<>();

    /** The checksums of some files. */
    record Versions(Map<String, Set<Long>> sums) {
        Versions() {
            this(new HashMap<>());
        }

        static Versions in(final Path element) throws IOException {
            final Versions all = new Versions();
            BuildDigest.checksums(element).forEach((name, sum) -> {
                if (!BuildDigest.STAMP.matcher(name).matches()
                        && !UNUSED.matcher(name).matches()) {
                    all.add(FOR_A_JDK.matcher(name).replaceFirst(""), Set.of(sum));
                }
            });
            return all;
        }

        Set<Long> of(final String name) {
            return sums.getOrDefault(name, Set.of());
        }

        boolean has(final String name) {
            return sums.containsKey(name);
        }

        /** Returns the names whose versions differ, or that only one side has. */
        Set<String> differences(final Versions other) {
            return Stream.concat(sums.keySet().stream(), other.sums.keySet().stream())
                    .filter(name -> !of(name).equals(other.of(name)))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        private void add(final String name, final Set<Long> more) {
            sums.computeIfAbsent(name, unused -> new HashSet<>()).addAll(more);
        }
    }

    BuildContent(final List<BenchmarkModule> modules) throws IOException {
        for (final BenchmarkModule module : modules) {
            final boolean isCompiled = module.has(BenchmarkModule.COMPILED);
            final boolean isPackaged = !isCompiled && !module.has(BenchmarkModule.LENT);
            final Versions into = isCompiled ? compiled : isPackaged ? packaged : lent;
            final Versions seen = resources.computeIfAbsent(module.values("name"), name -> new Versions());
            for (final Path element : BuildStore.complete(module.classPath())) {
                final Path real = element.toRealPath();
                final Versions known = elements.get(real);
                final Versions files = known == null ? Versions.in(real) : known;
                if (!isCompiled) {
                    elements.put(real, files);
                }
                files.sums.forEach((name, sums) -> {
                    into.add(name, sums);
                    if (!isClass(name) && isPackaged) {
                        seen.add(name, sums);
                    }
                });
            }
        }
    }

    static boolean isClass(final String name) {
        return name.endsWith(".class");
    }

    /** Returns the compiled classes that are packaged together with a resource. */
    List<String> classesBeside(final String resource) {
        final List<String> classes = new ArrayList<>();
        elements.values().stream().filter(files -> files.has(resource)).forEach(files -> files.sums.keySet().stream()
                .filter(compiled::has)
                .forEach(classes::add));
        return classes;
    }
}
