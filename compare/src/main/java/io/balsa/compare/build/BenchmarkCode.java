package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells the code of benchmarks from the library that they measure, even within one jar.
 *
 * <p>The code of a benchmark consists of its annotated classes, their nested classes, and the helpers that they use. A helper is a class that
 * is not packaged and lies beside an annotated class, or a class in a package such as {@code bench} or {@code jmh}.
 */
public final class BenchmarkCode {
    /** The start of the remark that names edited benchmarks. */
    public static final String EDITED =
            "the code of these benchmarks differs between the two builds, which may affect their results: ";

    private static final Pattern ANNOTATION =
            Pattern.compile("Lorg/openjdk/jmh/annotations/(Benchmark|State|Setup|TearDown|Param);");
    private static final Pattern GENERATED = Pattern.compile(".*_jmh(Test|Type\\w*)\\.class");
    private static final Pattern HELPER = Pattern.compile("(.*/)?(bench|benchmarks?|jmh)/.*");

    private BenchmarkCode() {}

    /** Returns whether JMH has generated a class. */
    static boolean isGenerated(final String file) {
        return GENERATED.matcher(file).matches();
    }

    /** Returns a remark that names the benchmarks whose class files differ between two arms; none if there are none. */
    public static List<String> edits(final Arm armA, final Arm armB, final List<ForkPlan> plans) throws IOException {
        if (armA.jar().equals(armB.jar())) {
            return List.of();
        }
        final Set<String> edited = new TreeSet<>();
        try (ClassFiles then = new ClassFiles(BenchmarkModule.of(armA.jar()));
                ClassFiles now = new ClassFiles(BenchmarkModule.of(armB.jar()))) {
            for (final String benchmark :
                    plans.stream().map(ForkPlan::benchmark).distinct().toList()) {
                for (final String file : code(now, "." + benchmark)) {
                    if (!GENERATED.matcher(file).matches()
                            && then.homes.containsKey(file)
                            && !ClassFiles.hasSameCode(then.read(file), now.read(file))) {
                        edited.add(benchmark);
                    }
                }
            }
        }
        return edited.isEmpty() ? List.of() : List.of(EDITED + String.join(", ", edited));
    }

    /** Refuses a benchmark whose full name exists in independent modules. Only the first would run, so a slowdown in another could pass. */
    public static void refuseNamesakes(final Arm arm, final List<ForkPlan> plans) throws IOException {
        final Map<String, Path> first = new HashMap<>();
        for (final BenchmarkModule module : BenchmarkModule.of(arm.jar()).stream()
                .filter(BenchmarkModule::hasBenchmarks)
                .toList()) {
            try (ClassFiles files = new ClassFiles(List.of(module))) {
                for (final String benchmark :
                        plans.stream().map(ForkPlan::benchmark).distinct().toList()) {
                    for (final String file : generated(files, "." + benchmark)) {
                        final Path other = first.putIfAbsent(file, files.homes.get(file));
                        if (other != null
                                && !BuildStore.complete(module.classPath()).contains(other)) {
                            throw new IOException("several modules have this benchmark: benchmark=" + benchmark
                                    + ", module=" + module.values("name")
                                    + "; rename or exclude it, or run this command in the folder of one module");
                        }
                    }
                }
            }
        }
    }

    /**
     * Returns arm A with the benchmarks of arm B. It also gets the files that it lacks, because the benchmarks may need them.
     *
     * @param scratch an existing folder for the files of the new arm
     * @param remarks receives what the reader of the verdicts must know
     */
    public static Arm onOldLibrary(final Arm armA, final Arm armB, final Path scratch, final List<String> remarks)
            throws IOException {
        remarks.add("both builds ran the benchmarks of " + armB.label());
        final List<BenchmarkModule> old = BenchmarkModule.of(armA.jar());
        final List<BenchmarkModule> mixed = new ArrayList<>();
        for (final BenchmarkModule module : BenchmarkModule.of(armB.jar())) {
            if (module.hasBenchmarks()) {
                final List<BenchmarkModule> library = old.stream()
                        .filter(one -> one.values("name").equals(module.values("name")))
                        .findFirst()
                        .map(List::of)
                        .orElse(old.stream()
                                .filter(one -> !one.has(BenchmarkModule.COMPILED))
                                .toList());
                final List<Path> classPath =
                        new ArrayList<>(List.of(Files.createTempFile(scratch, "benchmarks-", ".jar")));
                extract(module, library, classPath.get(0), remarks);
                library.forEach(one -> classPath.addAll(one.classPath()));
                mixed.add(new BenchmarkModule(classPath, module.options()));
                mixed.add(BenchmarkModule.library(classPath.get(0), BenchmarkModule.LENT, "true"));
            }
        }
        old.stream().filter(one -> !one.hasBenchmarks()).forEach(mixed::add);
        return new BuildStore(scratch)
                .keepModules(".mixed", mixed, armA.label(), armA.commit(), armA.dirty())
                .arm(armA.name(), armA.jvmArguments())
                .as(armA.name(), armA.label(), armA.addedArguments())
                .on(armA.javaHome());
    }

    private static void extract(
            final BenchmarkModule module,
            final List<BenchmarkModule> library,
            final Path jar,
            final List<String> remarks)
            throws IOException {
        jar.toFile().deleteOnExit();
        try (ClassFiles then = new ClassFiles(library);
                ClassFiles now = new ClassFiles(List.of(module));
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            final Set<String> code = code(now, "");
            final Set<Path> folders =
                    code.stream().map(now.homes::get).filter(Files::isDirectory).collect(Collectors.toSet());
            final List<String> hidden = new ArrayList<>();
            for (final Map.Entry<String, Path> home : now.homes.entrySet()) {
                final String file = home.getKey();
                if (code.contains(file)
                        || folders.contains(home.getValue())
                        || file.startsWith("org/openjdk/jmh/")
                        || (file.startsWith("META-INF/")
                                ? file.matches(".*/(BenchmarkList|CompilerHints)")
                                : !then.homes.containsKey(file))) {
                    out.putNextEntry(new JarEntry(file));
                    out.write(now.read(file));
                    if (isChangedHelper(then, now, file)) {
                        hidden.add(file);
                    }
                }
            }
            if (!hidden.isEmpty()) {
                remarks.add("these classes count as code of the benchmarks, so their changes were not measured: "
                        + String.join(", ", hidden));
            }
            final Set<String> lent = used(now, code);
            lent.removeIf(then.homes::containsKey);
            if (!lent.isEmpty()) {
                remarks.add("the old build lacks these classes, so both builds ran the new ones: "
                        + String.join(", ", lent));
            }
        }
    }

    private static boolean isChangedHelper(final ClassFiles then, final ClassFiles now, final String file)
            throws IOException {
        return file.endsWith(".class")
                && !file.startsWith("org/openjdk/jmh/")
                && !GENERATED.matcher(file).matches()
                && then.homes.containsKey(file)
                && !Arrays.equals(then.read(file), now.read(file))
                && now.texts(file).stream().noneMatch(ANNOTATION.asMatchPredicate());
    }

    /** Returns the class files of the benchmarks whose names have this end. The search starts at the classes that JMH has generated. */
    static Set<String> code(final ClassFiles files, final String end) throws IOException {
        final Set<String> code = generated(files, end);
        grow(files, code, file -> GENERATED.matcher(file).matches());
        final Set<Path> folders =
                code.stream().map(files.homes::get).filter(Files::isDirectory).collect(Collectors.toSet());
        grow(files, code, file -> folders.contains(files.homes.get(file)));
        final Set<String> withHelpers = new TreeSet<>(code);
        grow(files, withHelpers, HELPER.asMatchPredicate());
        // If nothing else is used, the supposed helpers are the library.
        return used(files, withHelpers).isEmpty() ? code : withHelpers;
    }

    private static Set<String> generated(final ClassFiles files, final String end) {
        return files.homes.keySet().stream()
                .filter(file -> file.endsWith("_jmhTest.class"))
                .filter(file -> ("." + file)
                        .replaceAll("/(jmh_)?generated/|[/_]", ".")
                        .endsWith(end.replace('_', '.') + ".jmhTest.class"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void grow(final ClassFiles files, final Set<String> code, final Predicate<String> isHelper)
            throws IOException {
        int size;
        do {
            size = code.size();
            for (final String file : used(files, code)) {
                if (isHelper.test(file)
                        || code.contains(file.replaceFirst("\\$[^$]*$", ".class"))
                        || files.texts(file).stream().anyMatch(ANNOTATION.asMatchPredicate())) {
                    code.add(file);
                }
            }
        } while (code.size() > size);
    }

    /** Returns the other classes that some code uses directly, apart from JMH and the JDK. */
    private static Set<String> used(final ClassFiles files, final Set<String> code) throws IOException {
        final Set<String> used = new TreeSet<>();
        for (final String file : code) {
            files.texts(file).forEach(text -> used.add(text + ".class"));
        }
        used.removeIf(
                file -> !files.homes.containsKey(file) || code.contains(file) || file.startsWith("org/openjdk/jmh/"));
        return used;
    }
}
