package io.balsa.compare.build;

import io.balsa.compare.build.BuildContent.Versions;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ClassLog.Load;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /** The edited sources, by the files that they may be compiled to. */
    private final Map<String, String> sources = new HashMap<>();

    /** For a changed class that is not known to be the project's own, its jar. In a jar with benchmarks, its first two packages. */
    private final Map<String, String> libraries = new HashMap<>();

    /** For a class with a changed constant, the changed classes that name it. A compiler names a class whose constants it has copied. */
    private final Map<String, Set<String>> users = new HashMap<>();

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
                code.findLibraries(young);
                code.findConstants(old, young);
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

    private void findLibraries(final ClassFiles young) throws IOException {
        final Map<Path, String> origins = BuildStore.origins(armB.jar());
        final Set<Path> shaded = young.homes.entrySet().stream()
                .filter(home -> BenchmarkCode.isGenerated(home.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
        for (final String file : classes) {
            final Path jar = young.homes.get(file);
            if (jar != null
                    && Files.isRegularFile(jar)
                    && !now.compiled.has(file)
                    && source(file).isEmpty()) {
                final Path real = jar.toRealPath();
                final boolean isShaded = shaded.contains(jar);
                final String packages =
                        file.replaceFirst("^((?:[^/]+/){0,2}).*", "$1*").replace('/', '.');
                libraries.put(
                        file, isShaded ? packages : new File(origins.getOrDefault(real, real.toString())).getName());
            }
        }
    }

    private void findConstants(final ClassFiles old, final ClassFiles young) throws IOException {
        for (final String user : classes) {
            final List<String> texts;
            try {
                texts = young.texts(user);
            } catch (final IOException e) {
                continue; // A project may have a damaged class as test data. It uses no constants.
            }
            texts.stream()
                    .map(text -> text + ".class")
                    .filter(file -> classes.contains(file) && !file.equals(user))
                    .forEach(file ->
                            users.computeIfAbsent(file, none -> new HashSet<>()).add(user));
        }
        for (final String file : List.copyOf(users.keySet())) {
            if (old.constants(file).equals(young.constants(file))) {
                users.remove(file);
            }
        }
    }

    /** Returns the edited source of a class; empty if none is known. */
    Optional<String> source(final String file) {
        return Optional.ofNullable(sources.get(file.replaceFirst("\\$[^/]*$", ".class")));
    }

    /** Returns the dependency that has a changed class; empty for a class of the project. */
    Optional<String> library(final String file) {
        return Optional.ofNullable(libraries.get(file));
    }

    /** Returns whether a class has a changed constant, and one of the loaded classes uses the class. */
    boolean hasConstantsIn(final String file, final Set<String> loaded) {
        return users.getOrDefault(file, Set.of()).stream().anyMatch(loaded::contains);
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
        files.forEach(file -> sources.put(file, source));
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

    /** Returns the changed classes of the new build that are no tests, nor among the loaded ones, nor relocated to one of them. */
    List<String> unloaded(final Set<String> loaded) {
        final Set<String> relocated = loaded.stream()
                .filter(file -> !now.compiled.has(file))
                .map(ChangedCode::simpleName)
                .collect(Collectors.toSet());
        return classes.stream()
                .filter(file -> !loaded.contains(file) && !now.tests.has(file))
                .filter(file -> now.compiled.has(file) ? !relocated.contains(simpleName(file)) : now.packaged.has(file))
                .toList();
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
