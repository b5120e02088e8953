package io.balsa.compare.build;

import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds a Maven project together with the other projects of its repository that it depends on. Otherwise Maven would take these libraries from
 * the local repository, and both builds would measure the same installed jar.
 */
final class MavenReactor {
    private static final Pom UNKNOWN = new Pom("", List.of(), List.of(), false);

    private MavenReactor() {}

    /** Returns a POM that has the project and its libraries as modules; empty if the project contains them all. */
    static Optional<Path> withLibraries(final Path project) throws IOException {
        final Map<Path, Pom> poms = new TreeMap<>();
        final Git git = new Git(project);
        final String files =
                git.ask("ls-files", "-z", "--recurse-submodules", ":/*pom.xml").orElse("")
                        + git.ask("ls-files", "-z", "--others", "--exclude-standard", ":/*pom.xml")
                                .orElse("")
                        + "pom.xml";
        for (final String file : files.split("\0", -1)) {
            final Path pom = project.resolve(file).normalize();
            if (pom.endsWith("pom.xml") && !file.matches("(.*/)?src/(it|test|main)/.*") && Files.isRegularFile(pom)) {
                Pom.read(pom).ifPresent(content -> poms.put(pom, content));
            }
        }
        final List<Path> reached = new ArrayList<>(List.of(project.resolve("pom.xml")));
        for (int i = 0; i < reached.size(); i++) {
            for (final String module :
                    poms.getOrDefault(reached.get(i), UNKNOWN).modules()) {
                final Path pom = reached.get(i)
                        .resolveSibling(module)
                        .resolve(module.endsWith(".xml") ? "" : "pom.xml")
                        .normalize();
                if (!reached.contains(pom)) {
                    reached.add(pom);
                }
            }
        }
        final Set<String> built = reached.stream()
                .map(pom -> poms.getOrDefault(pom, UNKNOWN).name())
                .collect(Collectors.toCollection(HashSet::new));
        final Path folder = project.resolve("target/versus");
        final StringBuilder libraries = new StringBuilder();
        for (int i = 0; i < reached.size(); i++) {
            final List<String> needed =
                    poms.getOrDefault(reached.get(i), UNKNOWN).needs();
            poms.forEach((pom, content) -> {
                if (needed.contains(content.name()) && built.add(content.name())) {
                    reached.add(pom);
                    // A parent only passes its dependencies on. As a module, it would bring all its children.
                    if (!content.isParent()) {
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
}
