package io.balsa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import io.balsa.testing.Checkout;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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
    private static final Path CLASSES = ROOT.resolve(".ci/released-api.txt");
    private static final Pattern PROMISED_PACKAGE = Pattern.compile("the package `([\\w.]+)`");

    @Test
    void shouldKeepTheComponentsOfEachReleasedRecord() throws IOException {
        final List<String> classes = Files.readAllLines(CLASSES).stream()
                .filter(line -> line.startsWith("io.") && !line.contains("#"))
                .toList();
        final List<String> names = classes.stream().map(ReleasedApiTest::nameIn).toList();

        assertThat(publicRecordsIn(sourcesOf(names)))
                .filteredOn(record -> names.contains(nameIn(record)))
                .as("a released record keeps its components")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        classes.stream().filter(line -> line.contains("(")).toList());
    }

    @Test
    void shouldCompareEachPromisedPackageWithTheRelease() throws IOException {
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
                        "sample.Outer(List<String> names, byte[] bytes)", "sample.Outer$Face$Implicit(int number)");
    }

    private static String nameIn(final String line) {
        return line.split("\\(", 2)[0];
    }

    private static List<Path> sourcesOf(final List<String> names) throws IOException {
        return Checkout.modules().stream()
                .flatMap(module ->
                        names.stream().map(name -> module.resolve("src/main/java/" + name.replace('.', '/') + ".java")))
                .filter(Files::exists)
                .toList();
    }

    private static List<String> publicRecordsIn(final List<Path> sources) throws IOException {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final List<String> records = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            final JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (final CompilationUnitTree file : task.parse()) {
                addRecords(file.getPackageName() + ".", file.getTypeDecls(), false, records);
            }
        }
        return records;
    }

    private static void addRecords(
            final String prefix,
            final List<? extends Tree> members,
            final boolean isInterface,
            final List<String> records) {
        for (final Tree member : members) {
            if (member instanceof ClassTree type
                    && (isInterface || has(type, Modifier.PUBLIC) || has(type, Modifier.PROTECTED))) {
                final String name = prefix + type.getSimpleName();
                if (type.getKind() == Tree.Kind.RECORD) {
                    records.add(name + componentsOf(type));
                }
                addRecords(name + "$", type.getMembers(), type.getKind() == Tree.Kind.INTERFACE, records);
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
