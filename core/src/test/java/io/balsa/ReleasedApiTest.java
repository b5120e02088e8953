package io.balsa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The components of a public record are API: record patterns and JSON depend on their names, types and order. japicmp, in
 * {@code .ci/full api}, sees only constructors and methods. This test reads sources, because the other modules are not built yet.
 */
@Slow
class ReleasedApiTest {
    private static final Path ROOT = Path.of("..");
    private static final Path RECORDS = ROOT.resolve(".ci/released-records.txt");
    private static final Path CLASSES = ROOT.resolve(".ci/released-api.txt");
    private static final Pattern DOCUMENTED = Pattern.compile("<include>(io/balsa/.+\\.java)</include>");
    private static final Pattern PROMISED_PACKAGE = Pattern.compile("the package `([\\w.]+)`");

    /** The POMs of these modules list the classes of their Javadoc. */
    private static final List<String> LISTING_MODULES = List.of("consensus", "core", "simulator", "bench");

    /** The API of the other libraries, as {@code docs/reference/versions.md} names it. */
    private static final List<String> OTHER_SOURCES = List.of(
            "{codecs,etcd,micrometer,protobuf,rocksdb,testkit}/src/main/java/**",
            "ranges/src/main/java/io/balsa/ranges/*");

    @Test
    void shouldKeepTheComponentsOfEachPublicRecord() throws IOException {
        final List<String> pinned = Files.readAllLines(RECORDS).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();

        assertThat(publicRecordsIn(sourcesOfTheApi()))
                .as("a released record keeps its components; add the line of a new record to %s", RECORDS)
                .containsExactlyInAnyOrderElementsOf(pinned);
    }

    @Test
    void shouldCompareEachPromisedPackageWithTheReleases() throws IOException {
        final List<String> compared = Files.readAllLines(CLASSES);

        assertThat(PROMISED_PACKAGE
                        .matcher(Files.readString(ROOT.resolve("docs/reference/versions.md")))
                        .results()
                        .map(promise -> promise.group(1)))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(compared.stream().anyMatch(line -> line.startsWith(name)))
                        .as("%s must list the API of %s", CLASSES, name)
                        .isTrue());
    }

    @Test
    void shouldFindOnlyTheRecordsThatAUserCanName(@TempDir final Path folder) throws IOException {
        final Path source = Files.writeString(folder.resolve("Outer.java"), """
                package sample;

                public record Outer(@Nullable List<String> names, byte @Nullable [] bytes) {
                    static final int NO_COMPONENT = 1;

                    public interface Face {
                        record Implicit(int number) {}
                    }

                    record Internal(int number) {
                        public record Inside() {}
                    }
                }
                """);

        assertThat(publicRecordsIn(List.of(source)))
                .containsExactly(
                        "sample.Outer(List<String> names, byte[] bytes)", "sample.Outer.Face.Implicit(int number)");
    }

    /** Returns the files that are documented today, and those that an earlier release has offered. */
    private static List<Path> sourcesOfTheApi() throws IOException {
        final List<String> globs = new ArrayList<>(OTHER_SOURCES);
        for (final String module : LISTING_MODULES) {
            DOCUMENTED
                    .matcher(Files.readString(ROOT.resolve(module + "/pom.xml")))
                    .results()
                    .forEach(include -> globs.add(module + "/src/main/java/" + include.group(1)));
        }
        Files.readAllLines(CLASSES).stream()
                .filter(line -> line.matches("io[\\w.]+"))
                .forEach(name -> globs.add("*/src/main/java/" + name.replace('.', '/') + ".java"));
        final List<PathMatcher> matchers = globs.stream()
                .map(glob -> ROOT.getFileSystem().getPathMatcher("glob:../" + glob))
                .toList();
        final List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(ROOT)) {
            for (final Path main : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(main)) {
                    files.filter(file -> file.toString().endsWith(".java"))
                            .filter(file -> matchers.stream().anyMatch(glob -> glob.matches(file)))
                            .forEach(sources::add);
                }
            }
        }
        return sources;
    }

    private static List<String> publicRecordsIn(final List<Path> sources) throws IOException {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final List<String> records = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            final JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (final CompilationUnitTree file : task.parse()) {
                addRecords(file.getPackageName().toString(), file.getTypeDecls(), false, records);
            }
        }
        return records;
    }

    private static void addRecords(
            final String owner,
            final List<? extends Tree> members,
            final boolean isInterface,
            final List<String> records) {
        for (final Tree member : members) {
            if (member instanceof ClassTree type
                    && (isInterface || has(type, Modifier.PUBLIC) || has(type, Modifier.PROTECTED))) {
                final String name = owner + "." + type.getSimpleName();
                if (type.getKind() == Tree.Kind.RECORD) {
                    records.add(name + componentsOf(type));
                }
                addRecords(name, type.getMembers(), type.getKind() == Tree.Kind.INTERFACE, records);
            }
        }
    }

    private static boolean has(final ClassTree type, final Modifier modifier) {
        return type.getModifiers().getFlags().contains(modifier);
    }

    /** The components are the only fields of a record that are not static. */
    private static String componentsOf(final ClassTree record) {
        return record.getMembers().stream()
                .filter(VariableTree.class::isInstance)
                .map(VariableTree.class::cast)
                .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC))
                .map(field -> field.getType().toString().replaceAll("\\s*@\\w+\\s*(?=\\[)|@\\w+\\s*", "") + " "
                        + field.getName())
                .collect(joining(", ", "(", ")"));
    }
}
