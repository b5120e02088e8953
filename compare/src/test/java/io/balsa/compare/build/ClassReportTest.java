package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ClassLog.Load;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which copy of a changed class a fork has loaded. A file is written as {@code name=version}. */
class ClassReportTest {
    private static final String NO_CONSTANTS = "\0".repeat(10);
    private static final ForkPlan PLAN = ForkPlan.parse("Bench.work", 1, 1, 1);

    @TempDir
    private Path folder;

    private Edits edits = Edits.UNKNOWN;
    private String compiledIn = "target/classes/";

    @Test
    void shouldListTheChangedClassesThatForksHaveLoaded() throws IOException {
        final Arm then = arm("A", "a/Used.class=1 a/Other.class=1 a/Same.class=1", "");
        final Arm now = arm("B", "a/Used.class=2 a/Other.class=2 a/Same.class=1 a/New.class=1", "");
        final ClassReport report = report(then, now);

        load(report, now, "a/Used.class", "a/Same.class");
        load(report(then, now), now, "a/New.class");

        assertThat(report.remarks()).isEmpty();
        assertThat(Files.readAllLines(folder.resolve("classes.tsv")))
                .map(line -> line.replaceFirst("\t\\w+\t/.*/", " "))
                .containsExactly("a.New\tB B.classes", "a.Used\tB B.classes");
    }

    @Slow
    @Test
    void shouldNotCountMovedLinesAsAnEdit() throws IOException {
        final List<Arm> arms = new ArrayList<>();
        for (final String text : List.of("1;", "2;\n\n")) {
            final String name = "arm" + arms.size();
            final Path source = Files.writeString(
                    folder.resolve("L.java"),
                    "class L { int a() { return " + text
                            + " } class In { long b = 7;\n int c() { try { return a(); } finally { b++; } } } }");
            run("javac", "-proc:none", "-d", folder.resolve(name), source);
            arms.add(new Arm(name, name, "unknown", folder.resolve(name), List.of(), false));
        }

        final ChangedCode changes = ChangedCode.between(arms.get(0), arms.get(1), edits);

        assertThat(changes.classes).containsExactly("L.class");
        assertThat(changes.moved).containsExactly("L$In.class");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "its own, 1, 2, false",
        "rewritten by the packaging, 1r, 2r, false",
        "a release that equals the base, 1, 1, true",
        "an older release, 0, 0, true"
    })
    void shouldRefuseAPackagedCopyThatLacksTheChange(
            final String copy, final String old, final String young, final boolean isStale) throws IOException {
        final Arm now = arm("B", "L.class=" + young, "L.class=2");
        final Arm then = arm("A", "L.class=" + old, "L.class=1");
        final ClassReport report = report(then, now);

        if (isStale) {
            assertThatThrownBy(() -> load(report, now, "L.class"))
                    .hasMessageContainingAll("loaded L from", "B.classes", "Bench.work");
        } else {
            load(report, now, "L.class");
            assertThat(folder.resolve("classes.tsv")).content().startsWith("L\tB\t");
        }
        assertThat(ChangedCode.between(then, now, edits).changedClasses())
                .singleElement()
                .matches(one -> one.isExact() != isStale);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldRefuseACopyFromOutsideTheBuild(final boolean hasCompiled) throws IOException {
        final Arm then = arm("A", "L.class=1", hasCompiled ? "L.class=1" : "");
        final ClassReport report = report(then, arm("B", "L.class=2", hasCompiled ? "L.class=2" : ""));

        for (final String source : List.of(files("agent", "L.class=2").toString(), "__JVM_DefineClass__")) {
            assertThatThrownBy(() -> report.onFork(then, PLAN, module(then), List.of(new Load("L.class", source))))
                    .hasMessageContaining("from " + source);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "compiled to the same bytes, src/a/L.java, a/L.class=1, CODE, false",
        "only a comment, src/a/L.java, '', COMMENTS, false",
        "never compiled, src/a/L.java, '', CODE, true",
        "a resource of the same name, src/it/resources/a.txt, '', CODE, false",
        "a class of the same name, src/b/L.java, '', CODE, false"
    })
    void shouldRefuseAnEditThatTheBuildHasNotSeen(
            final String name, final String source, final String compiled, final Edits.Kind kind, final boolean isStale)
            throws IOException {
        edits = new Edits(List.of(source), file -> kind, false);
        final Arm then = arm("A", "a/L.class=1 a.txt=1", compiled);
        final Arm now = arm("B", "a/L.class=1 a.txt=1", compiled);
        if (isStale) {
            assertThatThrownBy(() -> load(report(then, now), now, "a/L.class"))
                    .hasMessageContaining("changed=" + source);
            edits = new Edits(edits.files(), edits.kinds(), true);
        }
        final ClassReport report = report(then, now);

        load(report, now, "a/L.class");

        assertThat(report.remarks())
                .hasSize(kind == Edits.Kind.COMMENTS ? 0 : isStale ? 2 : 1)
                .allMatch(one -> one.startsWith("not measured"));
    }

    @Test
    void shouldPutTheProjectsClassesBeforeThoseOfDependencies() throws IOException {
        final Arm then = arm("A", "org/Lib.class=1 z/Own.class=1", "z/Own.class=1");
        final Arm now = arm("B", "org/Lib.class=2 z/Own.class=2", "z/Own.class=2");

        assertThat(listed(then, now)).containsExactly("z/Own", "org/Lib");
    }

    private List<String> listed(final Arm then, final Arm now) throws IOException {
        return ChangedCode.between(then, now, edits).changedClasses().stream()
                .filter(ChangedCode.ChangedClass::isListed)
                .map(ChangedCode.ChangedClass::name)
                .toList();
    }

    @Test
    void shouldAcceptAnEditWithoutEffectWhenTheJarHasNoOtherCopies() throws IOException {
        edits = new Edits(List.of("src/L.java"), file -> Edits.Kind.CODE, false).withoutOtherCopies();
        final Arm now = arm("B", "L.class=1", "");
        final ClassReport report = report(arm("A", "L.class=1", ""), now);

        load(report, now, "L.class");

        assertThat(report.remarks()).singleElement().asString().endsWith("no built file: src/L.java");
    }

    private static void run(final String tool, final Object... arguments) {
        final String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, words))
                .isZero();
    }

    @Test
    void shouldListOnlyTheRelocatedCopyOfAClass() throws IOException {
        final Arm now = arm("B", "shaded/L.class=2r BOOT-INF/classes/a/L.class=2", "a/L.class=2");
        final Arm then = arm("A", "shaded/L.class=1r BOOT-INF/classes/a/L.class=1", "a/L.class=1");

        load(report(then, now), now, "shaded/L.class");

        assertThat(listed(then, now)).containsExactly("shaded/L");
    }

    @Test
    void shouldRefuseAClassThatOnlyTheOldBuildCompilesUnlessItsSourceIsGone() throws IOException {
        final Arm then = arm("A", "L.class=1", "L.class=1 B.class=1");
        final Arm now = arm("B", "L.class=0", "B.class=1");
        edits = new Edits(List.of("moved/L.java"), file -> Edits.Kind.CODE, false);
        load(report(then, now), then, "L.class");
        assertThatThrownBy(() -> load(report(then, now), now, "L.class")).hasMessageContaining("changed=moved/L.java");

        edits = new Edits(edits.files(), file -> Edits.Kind.DELETED, false);
        load(report(then, now), now, "L.class");
    }

    @Test
    void shouldAcceptAVariantOfAClassThatThisJdkDoesNotLoad() throws IOException {
        final Arm then = arm("A", "L.class=1 META-INF/versions/99/L.class=1", "L.class=1");
        final Arm now = arm("B", "L.class=1 META-INF/versions/99/L.class=2", "L.class=1");
        final Arm withVariant = with(
                now, "B2", BenchmarkModule.library(files("variant", "L.class=2"), BenchmarkModule.COMPILED, "v99/"));
        final ClassReport report = report(then, withVariant);

        load(report, then, "L.class");
        load(report, withVariant, "L.class");

        assertThat(report.remarks()).isEmpty();
        assertThat(listed(then, withVariant)).containsExactly("L");
    }

    @ParameterizedTest
    @CsvSource({"L.class=1, true", "L.class=1 Tool.class=1, false"})
    void shouldRefuseAnotherCopyOfALibraryWhoseResourceHasChanged(final String classes, final boolean isLibrary)
            throws IOException {
        final List<Arm> arms = new ArrayList<>();
        for (final String name : List.of("A", "B")) {
            final Path other = files(name + ".other", classes + " a.txt=" + name);
            arms.add(with(
                    arm(name, "L.class=1 a.txt=0", "L.class=1"),
                    name + 2,
                    new BenchmarkModule(List.of(other), List.of("-name other"))));
        }

        assertThat(catchThrowable(() -> load(report(arms.get(0), arms.get(1)), arms.get(1), "L.class")) != null)
                .isEqualTo(isLibrary);
    }

    @Test
    void shouldIgnoreTestsAndCopiesOfTheJdk() throws IOException {
        compiledIn = "target/test-classes/";
        final Arm then = arm("A", "Jdk.class=1", "Check.class=1");
        final Arm now = arm("B", "Jdk.class=2", "Check.class=2");
        final ClassReport report = report(then, now);

        for (final Arm arm : List.of(then, now)) {
            report.onFork(arm, PLAN, module(arm), List.of(new Load("Jdk.class", "jrt:/java.xml")));
        }

        assertThat(listed(then, now)).containsExactly("Jdk");
    }

    @Test
    void shouldClaimNothingWhenTheJvmHasNoLog() throws IOException {
        final Arm now = arm("B", "L.class=2", "");
        final ClassReport report = report(arm("A", "L.class=1", ""), now);

        load(report, now);

        assertThat(report.remarks()).singleElement().asString().contains("not checked");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "int a; /* one */ int b; // x | int a;  int b; | true",
                "s = \"// one\"; | s = \"// two\"; | false",
                "s = \"a b\"; | s = \"a  b\"; | false",
                "c = '\"'; a(); // \" | c = '\"'; b(); // \" | false",
                "/* a */ f(1); /* b */ | /* a */ f(2); /* b */ | false"
            })
    void shouldTellCommentsFromCode(final String one, final String other, final boolean isSame) {
        assertThat(Edits.hasSameCode(one, other)).isEqualTo(isSame);
    }

    @Test
    void shouldNameChangedClassesThatAreLentWithTheBenchmarks() throws IOException {
        final List<String> remarks = new ArrayList<>();
        final Arm then = new Arm("A", "old", "old", files("old", "Library.class=1"), List.of(), false);
        final Arm now =
                new Arm("B", "new", "new", files("new", "Library.class=2 Bench_jmhTest.class=2"), List.of(), false);

        BenchmarkCode.onOldLibrary(then, now, folder, remarks);

        assertThat(remarks).anyMatch(one -> one.endsWith("not measured: Library.class"));
    }

    private ClassReport report(final Arm then, final Arm now) throws IOException {
        return new ClassReport(ChangedCode.between(then, now, edits), folder.resolve("classes.tsv"));
    }

    private static void load(final ClassReport report, final Arm arm, final String... files) throws IOException {
        final String source = module(arm).classPath().get(0).toRealPath().toString();
        report.onFork(
                arm,
                PLAN,
                module(arm),
                Stream.of(files).map(file -> new Load(file, source)).toList());
    }

    private static BenchmarkModule module(final Arm arm) throws IOException {
        return BenchmarkModule.of(arm.jar()).get(0);
    }

    private Arm arm(final String name, final String packaged, final String compiled) throws IOException {
        final List<BenchmarkModule> modules = List.of(
                new BenchmarkModule(List.of(files(name + ".classes", packaged)), List.of()),
                BenchmarkModule.library(files(name + ".compiled", compiled), BenchmarkModule.COMPILED, compiledIn));
        return new BuildStore(folder)
                .keepModules(name, modules, name, name, false)
                .arm(name, List.of());
    }

    private Arm with(final Arm arm, final String name, final BenchmarkModule more) throws IOException {
        final List<BenchmarkModule> modules = Stream.concat(BenchmarkModule.of(arm.jar()).stream(), Stream.of(more))
                .toList();
        return new BuildStore(folder)
                .keepModules(name, modules, name, name, false)
                .arm(arm.name(), List.of());
    }

    private Path files(final String name, final String content) throws IOException {
        final Path root = Files.createDirectory(folder.resolve(name));
        for (final String file : content.split(" ", -1)) {
            if (!file.isEmpty()) {
                final Path path = root.resolve(file.split("=", 2)[0]);
                Files.createDirectories(path.getParent());
                Files.writeString(path, NO_CONSTANTS + file);
            }
        }
        return root;
    }
}
