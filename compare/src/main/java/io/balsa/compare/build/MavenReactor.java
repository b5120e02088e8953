package io.balsa.compare.build;

import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds a Maven project together with the other projects of its repository that it depends on. Otherwise Maven would take these libraries from
 * the local repository, and both builds would measure the same installed jar.
 */
final class MavenReactor {
    private MavenReactor() {}

    /** Returns a POM that has the project and its libraries as modules; empty if the project contains them all. */
    static Optional<Path> withLibraries(final Path project) throws IOException {
        final Map<Path, String> poms = new TreeMap<>();
        final Git git = new Git(project);
        final String files =
                git.ask("ls-files", "-z", "--recurse-submodules", ":/*pom.xml").orElse("")
                        + git.ask("ls-files", "-z", "--others", "--exclude-standard", ":/*pom.xml")
                                .orElse("")
                        + "pom.xml";
        for (final String file : files.split("\0", -1)) {
            final Path pom = project.resolve(file).normalize();
            if (pom.endsWith("pom.xml") && !file.matches("(.*/)?src/(it|test|main)/.*") && Files.isRegularFile(pom)) {
                poms.put(
                        pom,
                        without(
                                "dependencyManagement|build|reporting|exclusions",
                                new String(Files.readAllBytes(pom), StandardCharsets.UTF_8)
                                        .replaceAll("(?s)<!--.*?-->", "")));
            }
        }
        final List<Path> reached = new ArrayList<>(List.of(project.resolve("pom.xml")));
        for (int i = 0; i < reached.size(); i++) {
            for (final String module : values("module", poms.getOrDefault(reached.get(i), ""))) {
                final Path pom = reached.get(i)
                        .resolveSibling(module)
                        .resolve(module.endsWith(".xml") ? "" : "pom.xml")
                        .normalize();
                if (!reached.contains(pom)) {
                    reached.add(pom);
                }
            }
        }
        final Set<List<String>> built = reached.stream()
                .map(pom -> name(poms.getOrDefault(pom, "")))
                .collect(Collectors.toCollection(HashSet::new));
        final Path folder = project.resolve("target/versus");
        final StringBuilder libraries = new StringBuilder();
        for (int i = 0; i < reached.size(); i++) {
            final List<String> needed = values("artifactId", poms.getOrDefault(reached.get(i), ""));
            poms.forEach((pom, text) -> {
                if (name(text).stream().anyMatch(needed::contains) && built.add(name(text))) {
                    reached.add(pom);
                    // A parent only passes its dependencies on. As a module, it would bring all its children.
                    if (!values("packaging", text).contains("pom")) {
                        libraries.append("<module><![CDATA[" + folder.relativize(pom) + "]]></module>");
                    }
                }
            });
        }
        return libraries.isEmpty()
                ? Optional.empty()
                : Optional.of(Files.writeString(
                        Files.createDirectories(folder).resolve("pom.xml"),
                        "<project><modelVersion>4.0.0</modelVersion><groupId>versus</groupId><artifactId>reactor</artifactId><version>1</version>"
                                + "<packaging>pom</packaging><modules>" + libraries
                                + "<module>../..</module></modules></project>"));
    }

    private static List<String> name(final String pom) {
        return values("artifactId", without("parent|dependencies|distributionManagement", pom));
    }

    private static String without(final String tags, final String xml) {
        return xml.replaceAll("(?s)<(" + tags + ")>.*?</\\1>", "");
    }

    private static List<String> values(final String tag, final String xml) {
        return Pattern.compile("<" + tag + ">([^<]*)<")
                .matcher(xml)
                .results()
                .map(found -> found.group(1).strip())
                .toList();
    }
}
