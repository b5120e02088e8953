package io.balsa.compare.build;

import io.balsa.compare.platform.Git;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The folder in which one side is built. Its build must follow the configuration of its own commit, and not that of the user's work tree.
 *
 * @param root the folder in which the user has started, without links
 * @param top the user's work tree, without links
 * @param tree the copy of the sources that is built, or {@code top}
 * @param project the folder within {@code tree} in which the build starts
 */
record BuildFolder(Path root, Path top, Path tree, Path project) {
    /** The options of Maven and Gradle that name a file of settings. */
    private static final Set<String> SETTINGS = Set.of(
            "-s --settings -gs --global-settings -t --toolchains -gt --global-toolchains -I --init-script".split(" "));

    private static final String LOCAL_REPOSITORY = "-Dmaven.repo.local";

    private static final List<String> CONFIGURATION =
            List.of(".mvn/maven.config", ".mvn/jvm.config", ".mvn/extensions.xml", "gradle.properties");

    /** Returns the files of configuration that git ignores, relative to the work tree. They belong to no commit, so all builds get them. */
    static List<Path> ignoredConfiguration(final Path root, final Path top) {
        return above(root)
                .takeWhile(folder -> folder.startsWith(top))
                .flatMap(folder -> CONFIGURATION.stream().map(folder::resolve))
                .filter(Files::isRegularFile)
                .map(top::relativize)
                .filter(file ->
                        new Git(top).ask("check-ignore", "--", file.toString()).isPresent())
                .toList();
    }

    /**
     * Maven and Gradle search the folders above a project for its configuration. From a commit that has none, they would reach the work tree.
     * An empty configuration ends that search.
     */
    void isolate() throws IOException {
        if (reachesWorkTree(".mvn")) {
            Files.createDirectory(project.resolve(".mvn"));
        }
        if (reachesWorkTree("settings.gradle", "settings.gradle.kts")) {
            Files.createFile(project.resolve("settings.gradle"));
        }
    }

    private boolean reachesWorkTree(final String... names) {
        return above(project)
                .filter(folder -> Stream.of(names).map(folder::resolve).anyMatch(Files::exists))
                .findFirst()
                .filter(folder -> folder.startsWith(top) && !folder.startsWith(tree))
                .isPresent();
    }

    private static Stream<Path> above(final Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent);
    }

    /** Returns the user's options, with paths that mean the same in this folder. */
    List<String> translate(final List<String> options) throws IOException {
        final List<String> words = new ArrayList<>();
        String previous = "";
        for (final String word : options) {
            final int equals = word.indexOf('=');
            if (SETTINGS.contains(previous)) {
                words.add(translate(previous, word));
            } else if (equals > 0) {
                words.add(word.substring(0, equals + 1)
                        + translate(word.substring(0, equals), word.substring(equals + 1)));
            } else {
                words.add(word);
            }
            previous = word;
        }
        return words;
    }

    /**
     * A path into the work tree leads to this commit's version of the file. Any other file of settings, and any path out of the work tree, leads
     * to the user's file. Other relative paths stay, because they may name the output of an earlier build.
     */
    private String translate(final String option, final String value) throws IOException {
        final File given = new File(value);
        final File named = given.isAbsolute() ? given : new File(root.toFile(), value);
        if (option.equals(LOCAL_REPOSITORY)) {
            return named.getPath();
        }
        if (!named.exists() || !(given.isAbsolute() || SETTINGS.contains(option) || value.startsWith(".."))) {
            return value;
        }
        final Path file = named.getCanonicalFile().toPath();
        if (!file.startsWith(top)) {
            return named.getPath();
        }
        final Path own = tree.resolve(top.relativize(file));
        if (Files.exists(own)) {
            return given.isAbsolute() ? own.toString() : value;
        }
        return SETTINGS.contains(option) ? named.getPath() : value;
    }
}
