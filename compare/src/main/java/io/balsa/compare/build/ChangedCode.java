package io.balsa.compare.build;

import io.balsa.compare.build.BuildContent.Versions;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ClassLog.Load;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.platform.Names;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What differs between two builds, and whether a fork has run its own build's version of it.
 *
 * <p>The proof is the checksum of a loaded class: the arm's build has compiled these bytes. Packaging may rewrite a class. Such a copy counts
 * if it is in the arm's build, and the other build has no equal one. Any other copy is <em>stale</em>, such as that of a release.
 */
public final class ChangedCode {
    private static final Pattern SOURCE =
            Pattern.compile("(?!(.*/)?src/test/).*\\.(java|kt|scala|groovy|clj|c|cc|cpp|h|rs)");
    private static final Pattern RESOURCE = Pattern.compile("(?!(.*/)?src/test/)(.*/)?resources/");

    final Arm armA;
    final Arm armB;
    final Edits edits;

    /** The class files that differ, apart from those that JMH has generated, and those that both arms share on purpose. */
    final NavigableSet<String> classes = new TreeSet<>();

    /** The class files that differ only in their line numbers. They are not among the changed ones. */
    final Set<String> moved = new TreeSet<>();

    /** The other files that differ. */
    final Set<String> resources = new TreeSet<>();

    /** The edited sources for which no built file differs. */
    final List<String> unbuilt = new ArrayList<>();

    private final BuildContent then;
    private final BuildContent now;

    /** For a class that the new build took from elsewhere, its edited source. */
    private final Map<String, String> borrowed = new HashMap<>();

    /** For a compiled class, a changed resource of its jar. */
    private final Map<String, String> neighbours = new HashMap<>();

    /** The changed resources on the class path of each module. */
    private final Map<List<String>, Set<String>> seen = new HashMap<>();

    /**
     * A class that differs.
     *
     * @param name as in {@code demo/Parser}
     * @param before its copies in the old build
     * @param after its copies in the new build
     * @param isExact whether a fork loads one of these copies; otherwise it may load a stale one
     * @param isListed false for a test, and for the original of a relocated class
     * @param isStray whether it is new, and no other changed class names it
     */
    public record ChangedClass(
            String name, List<byte[]> before, List<byte[]> after, boolean isExact, boolean isListed, boolean isStray) {}

    private ChangedCode(final Arm armA, final Arm armB, final Edits edits) throws IOException {
        this.armA = armA;
        this.armB = armB;
        this.edits = edits;
        final boolean isOneBuild = armA.jar().equals(armB.jar());
        then = new BuildContent(isOneBuild ? List.of() : BenchmarkModule.of(armA.jar()), armA.javaHome());
        now = new BuildContent(isOneBuild ? List.of() : BenchmarkModule.of(armB.jar()), armB.javaHome());
    }

    /** Compares the files of two builds. */
    public static ChangedCode between(final Arm armA, final Arm armB, final Edits edits) throws IOException {
        final ChangedCode code = new ChangedCode(armA, armB, edits);
        code.findClasses();
        code.findResources();
        edits.files().forEach(code::follow);
        if (!code.classes.isEmpty()) {
            try (ClassFiles old = new ClassFiles(BenchmarkModule.of(armA.jar()));
                    ClassFiles young = new ClassFiles(BenchmarkModule.of(armB.jar()))) {
                code.findMoved(old, young);
            }
        }
        return code;
    }

    private void findClasses() {
        classes.addAll(then.packaged.differences(now.packaged));
        // A build on old output compiles only some classes, so a missing one proves nothing.
        then.compiled.differences(now.compiled).stream()
                .filter(file -> then.compiled.has(file) && now.compiled.has(file))
                .forEach(classes::add);
        classes.removeIf(file -> !BuildContent.isClass(file) || BenchmarkCode.isGenerated(file) || then.lent.has(file));
    }

    private void findMoved(final ClassFiles old, final ClassFiles young) throws IOException {
        for (final String file : classes) {
            final byte[] before = old.read(file);
            final byte[] after = young.read(file);
            if (then.hasOnly(file, before) && now.hasOnly(file, after) && ClassFiles.hasSameCode(before, after)) {
                moved.add(file);
            }
        }
        classes.removeAll(moved);
    }

    private void findResources() throws IOException {
        for (final Map.Entry<List<String>, Versions> module : now.resources.entrySet()) {
            final Versions young = module.getValue();
            final Versions old = then.resources.getOrDefault(module.getKey(), young);
            final Set<String> changed = young.differences(old);
            seen.put(module.getKey(), changed);
            resources.addAll(changed);
            findNeighbours(now, module.getKey(), changed, old);
            findNeighbours(then, module.getKey(), changed, young);
        }
    }

    private void findNeighbours(
            final BuildContent build, final List<String> module, final Set<String> changed, final Versions other)
            throws IOException {
        for (final Path element : build.classPaths.getOrDefault(module, Set.of())) {
            final Versions jar = build.in(element.toString());
            changed.stream()
                    .filter(resource -> !other.of(resource).containsAll(jar.of(resource)))
                    .findFirst()
                    .ifPresent(
                            resource -> build.ownClasses(jar).forEach(file -> neighbours.putIfAbsent(file, resource)));
        }
    }

    /** Returns the changed classes that a benchmark could load. Those that the project has compiled come first. */
    public List<ChangedClass> changedClasses() throws IOException {
        final List<String> files = Stream.concat(classes.stream(), borrowed.keySet().stream())
                .filter(file -> isPackaged(file) || !(then.tests.has(file) || now.tests.has(file)))
                .distinct()
                .sorted(Comparator.comparing((String file) -> !now.compiled.has(file))
                        .thenComparing(file -> file))
                .toList();
        final Set<String> relocated = files.stream()
                .filter(file -> now.packaged.has(file) && !now.compiled.has(file))
                .map(ChangedCode::simpleName)
                .collect(Collectors.toSet());
        final List<ChangedClass> changed = new ArrayList<>();
        try (ClassFiles old = new ClassFiles(BenchmarkModule.of(armA.jar()));
                ClassFiles young = new ClassFiles(BenchmarkModule.of(armB.jar()))) {
            final Set<String> named = new HashSet<>();
            for (final String file : files) {
                young.texts(file).stream()
                        .map(text -> text + ".class")
                        .filter(used -> !used.equals(file))
                        .forEach(named::add);
            }
            for (final String file : files) {
                final List<byte[]> before = old.readAll(file);
                final List<byte[]> after = young.readAll(file);
                final boolean isStale = borrowed.containsKey(file)
                        || (isPackaged(file) && then.packaged.of(file).equals(now.packaged.of(file)));
                changed.add(new ChangedClass(
                        file.replaceFirst("\\.class$", ""),
                        before,
                        after,
                        !isStale && then.isCovered(file, before) && now.isCovered(file, after),
                        !now.tests.has(file) && (isPackaged(file) || !relocated.contains(simpleName(file))),
                        before.isEmpty() && isPackaged(file) && !named.contains(file)));
            }
        }
        return changed;
    }

    private boolean isPackaged(final String file) {
        return then.packaged.has(file) || now.packaged.has(file);
    }

    /** Returns the differences that can affect any benchmark, each as the end of a sentence. */
    public List<String> unknowns(final List<ForkPlan> benchmarks) throws IOException {
        final List<String> causes = new ArrayList<>();
        if (!armA.javaHome().equals(armB.javaHome())) {
            causes.add("the JDKs differ");
        }
        if (!armA.addedArguments().equals(armB.addedArguments())
                || !armA.jvmArguments().equals(armB.jvmArguments())) {
            causes.add("the JVM flags differ");
        }
        if (!then.settings.equals(now.settings)) {
            causes.add("the builds start JMH with different settings");
        }
        if (!resources.isEmpty()) {
            causes.add("these resources differ: " + Names.few(resources));
        }
        final List<String> data = data(benchmarks);
        if (!data.isEmpty()) {
            causes.add("these files differ: " + Names.few(data));
        }
        if (classes.isEmpty() && armB.commit().equals(Environment.UNKNOWN)) {
            causes.add("no class differs, and the sources are unknown");
        }
        return causes;
    }

    private List<String> data(final List<ForkPlan> benchmarks) throws IOException {
        final List<String> files = DataFiles.differences(armA, armB);
        final List<String> whole = new ArrayList<>();
        benchmarks.forEach(plan -> whole.addAll(plan.parameters().values()));
        if (!files.isEmpty()) {
            try (ClassFiles young = new ClassFiles(BenchmarkModule.of(armB.jar()))) {
                for (final String file : now.compiled.sums().keySet()) {
                    whole.addAll(
                            now.packaged.has(file) && !file.endsWith("_jmhTest.class")
                                    ? young.literals(file)
                                    : List.of());
                }
            }
        }
        // The compiler joins the parts of a concatenation with these two characters.
        final Set<String> texts = whole.stream()
                .flatMap(text -> Stream.of(text.split("[\1\2]", -1)))
                .collect(Collectors.toSet());
        return files.stream()
                .filter(file -> DataFiles.isData(file) || texts.stream().anyMatch(text -> DataFiles.names(text, file)))
                .toList();
    }

    /** Looks for the effect of an edited source. */
    private void follow(final String source) {
        final boolean isCode = SOURCE.matcher(source).matches();
        if (!isCode && !RESOURCE.matcher(source).lookingAt()) {
            return;
        }
        final String stem = source.replaceFirst("\\.\\w+$", "");
        final List<String> files = (isCode ? Stream.of(stem + ".class", stem + "Kt.class") : Stream.of(source))
                .flatMap(ChangedCode::ends)
                .toList();
        final boolean hasEffect = files.stream().anyMatch(this::differs);
        final boolean isDropped = !now.compiled.sums().isEmpty()
                && files.stream().anyMatch(file -> then.compiled.has(file) && !now.compiled.has(file));
        if ((hasEffect && !isDropped) || (isCode && edits.kinds().apply(source) != Edits.Kind.CODE)) {
            return;
        }
        unbuilt.add(source);
        files.stream()
                .filter(file -> isCode && edits.mayBeCopied() && !now.compiled.has(file))
                .forEach(file -> borrowed.put(file, source));
    }

    private boolean differs(final String file) {
        final String nested = file.replaceFirst("\\.class$", "\\$");
        return resources.contains(file)
                || classes.contains(file)
                || moved.stream().anyMatch(one -> one.equals(file) || one.startsWith(nested))
                || then.lent.has(file)
                || Objects.requireNonNullElse(classes.ceiling(nested), "").startsWith(nested);
    }

    /** Returns a path without its first folders, in all ways. One of them is the name within a jar. */
    private static Stream<String> ends(final String path) {
        return IntStream.range(0, path.length())
                .filter(at -> at == 0 || path.charAt(at - 1) == '/')
                .mapToObj(path::substring);
    }

    private static String simpleName(final String file) {
        return file.substring(file.lastIndexOf('/') + 1);
    }

    /** Returns the changed file that a fork has missed by loading this copy of a class; empty if the copy is right. */
    Optional<String> missed(final Arm arm, final BenchmarkModule module, final Load load) throws IOException {
        final String resource = neighbours.get(load.file());
        if (classes.contains(load.file()) && isStale(arm, load)) {
            return Optional.of(load.file());
        }
        if (resource != null
                && !seen.getOrDefault(module.values("name"), resources).contains(resource)) {
            return Optional.of(resource);
        }
        return Optional.ofNullable(arm.equals(armB) ? borrowed.get(load.file()) : null);
    }

    /** Returns the checksum of a loaded class; none if its source cannot be read. */
    Set<Long> checksum(final Arm arm, final Load load) throws IOException {
        return (arm.equals(armA) ? then : now).in(load.source()).of(load.file());
    }

    private boolean isStale(final Arm arm, final Load load) throws IOException {
        final BuildContent own = arm.equals(armA) ? then : now;
        final BuildContent other = arm.equals(armA) ? now : then;
        final String file = load.file();
        final Set<Long> loaded = checksum(arm, load);
        if (!own.compiled.has(file)) {
            // Some libraries contain classes of the JDK, which never load.
            return own.packaged.has(file)
                    && !load.source().matches("jrt:/.*|shared objects file")
                    && (loaded.isEmpty() || !own.packaged.of(file).containsAll(loaded));
        }
        final Path place = new File(load.source()).getCanonicalFile().toPath();
        final boolean isRewritten = own.classPaths.values().stream().anyMatch(elements -> elements.contains(place))
                && !BuildStore.isRelease(place)
                && !other.packaged.of(file).containsAll(loaded);
        return loaded.isEmpty() || !(own.compiled.of(file).containsAll(loaded) || isRewritten);
    }
}
