package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Unpacks the jars of Spring Boot. Only their own launchers can load their classes. */
final class NestedJars {
    private static final Pattern PART = Pattern.compile("(?:BOOT|WEB)-INF/(?:classes/.*[^/]|(lib/[^/]+\\.jar))");

    private NestedJars() {}

    /** Returns the modules with the content of each such jar after it on the class path. The content is written to the folder. */
    static List<BenchmarkModule> unpack(final List<BenchmarkModule> modules, final Path folder) throws IOException {
        final Map<Path, List<Path>> contents = new HashMap<>();
        final List<BenchmarkModule> whole = new ArrayList<>();
        for (final BenchmarkModule module : modules) {
            final List<Path> classPath = new ArrayList<>();
            for (final Path element : module.classPath()) {
                if (!contents.containsKey(element)) {
                    contents.put(element, unpack(element, folder.resolve(Integer.toString(contents.size()))));
                }
                classPath.add(element);
                classPath.addAll(contents.getOrDefault(element, List.of()));
            }
            whole.add(new BenchmarkModule(classPath, module.options()));
        }
        return whole;
    }

    private static List<Path> unpack(final Path jar, final Path folder) throws IOException {
        final List<Path> elements = new ArrayList<>();
        if (!Files.isRegularFile(jar) || BuildStore.attributes(jar).getValue("Start-Class") == null) {
            return elements;
        }
        final Path classes = Files.createDirectories(folder.resolve("classes"));
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (final ZipEntry entry : Collections.list(zip.entries())) {
                final Matcher part = PART.matcher(entry.getName());
                if (part.matches()) {
                    final Path file =
                            folder.resolve(entry.getName().split("/", 2)[1]).normalize();
                    if (!file.startsWith(folder)) {
                        throw new IOException(
                                "an entry points out of its jar: jar=" + jar + ", entry=" + entry.getName());
                    }
                    Files.createDirectories(file.getParent());
                    try (InputStream bytes = zip.getInputStream(entry)) {
                        Files.copy(bytes, file);
                    }
                    if (part.group(1) != null) {
                        elements.add(file);
                    }
                }
            }
        }
        // Reports name the source of a class.
        elements.add(0, Files.move(classes, folder.resolve(jar.getFileName() + "-classes")));
        return elements;
    }
}
