package io.balsa.compare.build;

import io.balsa.compare.build.BuildContent.Versions;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ClassLog.Load;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    final Set<String> classes = new TreeSet<>();

    /** The other files that differ. */
    final Set<String> resources = new TreeSet<>();

    /** The edited sources for which no built file differs. */
    final List<String> unbuilt = new ArrayList<>();

    private final BuildContent then;
    private final BuildContent now;
    private final Map<String, Versions> sources = new HashMap<>();

    /** For a class or resource that the build took from elsewhere, its edited source. */
    private final Map<String, String> borrowed = new HashMap<>();

    /** For a compiled class, a changed resource of its jar. */
    private final Map<String, String> neighbours = new HashMap<>();

    /** The changed resources on the class path of each module. */
    private final Map<List<String>, Set<String>> seen = new HashMap<>();

    private ChangedCode(final Arm armA, final Arm armB, final Edits edits) throws IOException {
        this.armA = armA;
        this.armB = armB;
        this.edits = edits;
        final boolean isOneBuild = armA.jar().equals(armB.jar());
        then = new BuildContent(isOneBuild ? List.of() : BenchmarkModule.of(armA.jar()));
        now = new BuildContent(isOneBuild ? List.of() : BenchmarkModule.of(armB.jar()));
    }

    /** Compares the files of two builds. */
    public static ChangedCode between(final Arm armA, final Arm armB, final Edits edits) throws IOException {
        final ChangedCode code = new ChangedCode(armA, armB, edits);
        code.findClasses();
        code.findResources();
        edits.files().forEach(code::follow);
        return code;
    }

    private void findClasses() {
        classes.addAll(then.packaged.differences(now.packaged));
        if (!then.compiled.sums().isEmpty() && !now.compiled.sums().isEmpty()) {
            classes.addAll(then.compiled.differences(now.compiled));
        }
        classes.removeIf(file -> !BuildContent.isClass(file) || BenchmarkCode.isGenerated(file) || then.lent.has(file));
    }

    private void findResources() {
        now.resources.forEach(
                (module, files) -> seen.put(module, files.differences(then.resources.getOrDefault(module, files))));
        seen.values().forEach(resources::addAll);
        for (final String resource : resources) {
            Stream.of(then, now)
                    .flatMap(build -> build.classesBeside(resource).stream())
                    .forEach(file -> neighbours.putIfAbsent(file, resource));
        }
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
        if (files.stream().noneMatch(this::differs)
                && !(isCode && edits.isCosmetic().test(source))) {
            unbuilt.add(source);
            files.stream().filter(file -> !now.compiled.has(file)).forEach(file -> borrowed.put(file, source));
        }
    }

    private boolean differs(final String file) {
        final String nested = file.replaceFirst("\\.class$", "\\$");
        return resources.contains(file)
                || classes.contains(file)
                || classes.stream().anyMatch(one -> one.startsWith(nested));
    }

    /** Returns a path without its first folders, in all ways. One of them is the name within a jar. */
    private static Stream<String> ends(final String path) {
        return IntStream.range(0, path.length())
                .filter(at -> at == 0 || path.charAt(at - 1) == '/')
                .mapToObj(path::substring);
    }

    /** Returns the changed classes of the new build that are not among the loaded ones, nor were relocated to one of them. */
    List<String> unloaded(final Set<String> loaded) {
        final Set<String> relocated = loaded.stream()
                .filter(file -> !now.compiled.has(file))
                .map(ChangedCode::simpleName)
                .collect(Collectors.toSet());
        return classes.stream()
                .filter(file -> !loaded.contains(file))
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
        return Optional.ofNullable(borrowed.get(load.file()));
    }

    /** Returns an edited resource of which a module has only an unchanged copy. */
    Optional<String> missed(final BenchmarkModule module) {
        final Versions files = now.resources.getOrDefault(module.values("name"), new Versions());
        return borrowed.keySet().stream()
                .filter(files::has)
                .sorted()
                .findFirst()
                .map(borrowed::get);
    }

    private boolean isStale(final Arm arm, final Load load) throws IOException {
        final BuildContent own = arm.equals(armA) ? then : now;
        final BuildContent other = arm.equals(armA) ? now : then;
        final String file = load.file();
        final Set<Long> loaded = versions(load.source()).of(file);
        final Path place = new File(load.source()).getCanonicalFile().toPath();
        if (!own.compiled.has(file)) {
            return own.packaged.has(file)
                    && (loaded.isEmpty() || !own.packaged.of(file).containsAll(loaded));
        }
        final boolean isRewritten = own.elements.containsKey(place)
                && !BuildStore.isRelease(place)
                && !other.packaged.of(file).containsAll(loaded);
        return loaded.isEmpty() || !(own.compiled.of(file).containsAll(loaded) || isRewritten);
    }

    private Versions versions(final String source) throws IOException {
        Versions files = sources.get(source);
        if (files == null) {
            files = new File(source).exists() ? Versions.in(Path.of(source)) : new Versions();
            sources.put(source, files);
        }
        return files;
    }
}
