package io.balsa.compare.build;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** Offers the jar of this program to Maven as its plugin, without installing it. A small extension of Maven finds it there. */
public final class OwnPlugin {
    /** Prefix of the properties {@code version}, {@code pom} and {@code jar}, which describe the plugin. */
    public static final String PREFIX = "io.balsa.versus.plugin.";

    /** Only Maven can load this class. */
    private static final String READER = "io.balsa.compare.maven.PluginReader";

    private static final String EXTENSIONS = "maven.ext.class.path=";

    private OwnPlugin() {}

    /** Returns the user's own class path of extensions. Each source overrules those before it, as in Maven. */
    static Optional<String> extensionsOf(
            final Path project, final Map<String, String> environment, final List<String> options) throws IOException {
        final Path base = Stream.iterate(project.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(parent -> Files.isDirectory(parent.resolve(".mvn")))
                .findFirst()
                .orElse(project);
        return Stream.of(
                        MavenConfig.read(base, "jvm.config"),
                        MavenConfig.words(environment.getOrDefault("MAVEN_OPTS", "")),
                        MavenConfig.read(base, "maven.config"),
                        MavenConfig.words(environment.getOrDefault("MAVEN_ARGS", "")),
                        options)
                .flatMap(List::stream)
                .map(word -> word.replaceFirst("^(-D|--define=)", ""))
                .filter(word -> word.startsWith(EXTENSIONS))
                .map(word -> word.substring(EXTENSIONS.length()))
                .reduce((earlier, later) -> later);
    }

    /** Writes the extension into a folder, and returns Maven's flags for it. They must follow the user's options. */
    static List<String> flags(final Path project, final List<String> options, final Path scratch, final String version)
            throws IOException {
        final Path extension = scratch.resolve("extension.jar");
        final String reader = READER.replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(extension));
                InputStream bytes = Objects.requireNonNull(OwnPlugin.class.getResourceAsStream("/" + reader))) {
            jar.putNextEntry(new JarEntry(reader));
            bytes.transferTo(jar);
            jar.putNextEntry(new JarEntry("META-INF/plexus/components.xml"));
            jar.write(
                    ("<component-set><components><component><role>org.eclipse.aether.repository.WorkspaceReader</role><role-hint>ide</role-hint>"
                                    + "<implementation>" + READER
                                    + "</implementation></component></components></component-set>")
                            .getBytes(StandardCharsets.UTF_8));
        }
        final Path pom = Files.writeString(
                scratch.resolve("plugin.pom"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>io.balsa</groupId><artifactId>versus</artifactId><version>"
                        + version + "</version></project>");
        final Path own = Path.of(URI.create(OwnPlugin.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        return List.of(
                "-D" + EXTENSIONS + extension
                        + extensionsOf(project, System.getenv(), options)
                                .map(File.pathSeparator::concat)
                                .orElse(""),
                "-D" + PREFIX + "version=" + version,
                "-D" + PREFIX + "pom=" + pom,
                "-D" + PREFIX + "jar=" + own);
    }
}
