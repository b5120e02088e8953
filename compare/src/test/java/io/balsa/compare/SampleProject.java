package io.balsa.compare;

import io.balsa.compare.build.Recipe;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/**
 * A small project that Versus can compare.
 *
 * @param plugins Maven's local repository; see {@link #installPlugin}
 */
record SampleProject(Path folder, Path plugins) {
    static final String JMH = """
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>1.37</version></dependency>""";

    /** Creates a local repository that has this plugin, and links to the usual repository for all else. */
    static void installPlugin(final Path plugins) throws IOException {
        try (Stream<Path> groups = Files.list(Path.of(System.getProperty("localRepository")))) {
            for (final Path group : groups.filter(one -> !one.endsWith("io")).toList()) {
                Files.createSymbolicLink(plugins.resolve(group.getFileName()), group);
            }
        }
        final Path home = Files.createDirectories(plugins.resolve("io/balsa/versus/test"));
        Files.writeString(
                home.resolve("versus-test.pom"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>io.balsa</groupId><artifactId>versus</artifactId><version>test</version></project>");
        final Path classes = Path.of("target/classes");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(home.resolve("versus-test.jar")));
                Stream<Path> files = Files.walk(classes)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                jar.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                jar.write(
                        file.endsWith("plugin.xml")
                                ? Files.readString(file)
                                        .replaceFirst("<version>[^<]*", "<version>test")
                                        .getBytes(StandardCharsets.UTF_8)
                                : Files.readAllBytes(file));
            }
        }
    }

    static boolean hasGradle() throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", "command -v gradle").start().waitFor() == 0;
    }

    static String needs(final String module, final int version) {
        return "<dependency><groupId>demo</groupId><artifactId>demo-" + module + "</artifactId><version>" + version
                + "</version></dependency>";
    }

    /** Runs Versus in a folder of the project, and returns the latest comparison. */
    ComparisonRecord compare(final String start, final List<String> options) throws IOException, InterruptedException {
        final Path root = folder.resolve(start);
        final Stream<String> profiles = options.stream().filter(option -> option.startsWith("-P"));
        final Recipe recipe = Files.exists(root.resolve("pom.xml"))
                ? Recipe.ofMaven(
                        Stream.concat(Stream.of("mvn", "-Dmaven.repo.local=" + plugins), profiles)
                                .toList(),
                        "test")
                : null;
        new CompareVerb(root, recipe)
                .run(options.stream().filter(option -> !option.startsWith("-P")).toArray(String[]::new));
        return latest(start).read();
    }

    ComparisonDirectory latest(final String start) throws IOException {
        try (Stream<Path> all = Files.list(folder.resolve(start).resolve(".versus/comparisons"))) {
            return ComparisonDirectory.open(all.max(Comparator.naturalOrder()).orElseThrow());
        }
    }

    /** Writes a POM that lists modules. */
    void modules(final String... names) throws IOException {
        pom(
                ".",
                "<packaging>pom</packaging><modules><module>" + String.join("</module><module>", names)
                        + "</module></modules>",
                "");
    }

    void module(final String module, final String dependencies) throws IOException {
        pom(module, "<dependencies>" + dependencies + "</dependencies>", "");
    }

    void pom(final String module, final String content, final String morePlugins) throws IOException {
        write(module + "/pom.xml", """
     <project><modelVersion>4.0.0</modelVersion><groupId>demo</groupId><artifactId>demo-%s</artifactId><version>1</version>%s
     <build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version>
     <configuration><release>17</release><proc>full</proc></configuration></plugin>%s</plugins></build></project>""".formatted(module, content, morePlugins));
    }

    void write(final String file, final String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }
}
