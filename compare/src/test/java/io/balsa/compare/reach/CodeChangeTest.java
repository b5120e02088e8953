package io.balsa.compare.reach;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.ChangedCode;
import io.balsa.compare.build.ClassFiles;
import io.balsa.compare.build.Edits;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiles two versions of a source, and compares them. */
@Slow
class CodeChangeTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one body       | int a() { return 1; } String b() { return "x"; } | int a() { return 99999; } String b() { return "x"; } | L.a() | '' | ''
            one overload   | void a(int i) {} void a(String[] s) {}           | void a(int i) {} void a(String[] s) { a(1); }   | L.a(String[]) | '' | ''
            names, order   | int a(int x) { return x; } void b() {}           | void b() {} int a(int y) { return y; }          | '' | '' | ''
            a lock         | void a() {}                                      | synchronized void a() {}                        | L.a() | '' | ''
            an override    | void a() {}                                      | void a() {} public String toString() { return ""; } | '' | L.toString() | ''
            a field        | void a() {}                                      | long padding; void a() {}                       | '' | '' | L
            an annotation  | void a() {}                                      | @Deprecated void a() {}                         | L.a() | '' | L
            a parameter    | void a(int i) {}                                 | void a(@Deprecated int i) {}                    | '' | '' | L
            a constant     | static final int N = 1; int a() { return N; }    | static final int N = 2; int a() { return N; }   | L.a() | '' | L
            a static field | static int n = 1;                                | static int n = 2;                               | L.<clinit>() | '' | ''
            a text         | String a(int i) { return "a" + i; }              | String a(int i) { return "b" + i; }             | L.a(int) | '' | ''
            a lambda       | Runnable a() { return () -> {}; }                | Runnable a() { return () -> a(); }              | L.a(), L.lambda$a() | '' | ''
            lambda numbers | Runnable b() { return () -> {}; }                | Runnable a() { return () -> {}; } Runnable b() { return () -> {}; } | '' | L.a(), L.lambda$a() | ''
            """)
    void shouldFindWhatHasChanged(
            final String name,
            final String before,
            final String after,
            final String edited,
            final String added,
            final String reshaped)
            throws IOException {
        final CodeChange change =
                between(arm("A", "class L { " + before + " }"), arm("B", "class L { " + after + " }"));

        assertThat(List.of(names(change.edited()), names(change.added()), String.join(", ", change.reshaped())))
                .containsExactly(edited, added, reshaped);
        assertThat(change.unknowns()).isEmpty();
    }

    @Test
    void shouldTellAStrayClassFromOneThatChangedCodeUses() throws IOException {
        final CodeChange change = between(
                arm("A", "class L { void gone() {} }"),
                arm("B", "class L { Object a() { return new Used(); } } class Used {} class Stray {}"));

        assertThat(change.strays()).containsExactly("Stray");
        assertThat(change.removed()).containsExactly("L.gone()V");
    }

    @Test
    void shouldCountAWholeClassWhenItsVersionIsTooNew() throws IOException {
        final Arm now = arm("B", "class L { int a() { return 2; } }");
        final byte[] bytes = Files.readAllBytes(now.jar().resolve("L.class"));
        bytes[7] = Byte.MAX_VALUE;
        Files.write(now.jar().resolve("L.class"), bytes);

        assertThat(between(arm("A", "class L { int a() { return 1; } }"), now).reshaped())
                .containsExactly("L");
    }

    @Test
    void shouldNameWhatCanAffectAnyBenchmark() throws IOException {
        final Arm now = arm("B", "class L {}");
        Files.writeString(now.jar().resolve("table.txt"), "1");

        assertThat(between(
                                arm("A", "class L {}"),
                                now.as("B", "B", List.of("-Xint")).on(folder))
                        .unknowns())
                .containsExactly("the JDKs differ", "the JVM flags differ", "these resources differ: table.txt");
    }

    @Test
    void shouldFindTheCallersOfARareMethod() throws IOException {
        final Arm arm = arm("A", """
                class Log { void append() { Disk.flush(); } static void other() {} }
                class Disk { static void flush() { Runnable sync = () -> new Sync(); } }
                class Sync implements Runnable { public void run() {} }
                class User { static void work() { new Log(); } static void idle() { Log.other(); } }""");

        try (ClassFiles files = new ClassFiles(BenchmarkModule.of(arm.jar()))) {
            assertThat(Callers.in(files).of(List.of("Sync.run()V")))
                    .contains("Disk.flush()V", "Log.append()V", "User.work()V")
                    .doesNotContain("User.idle()V", "Log.other()V");
        }
    }

    private static CodeChange between(final Arm then, final Arm now) throws IOException {
        return CodeChange.of(ChangedCode.between(then, now, Edits.UNKNOWN), List.of());
    }

    private static String names(final Collection<String> methods) {
        return methods.stream().map(Methods::display).distinct().collect(Collectors.joining(", "));
    }

    private Arm arm(final String name, final String text) throws IOException {
        final String source = Files.writeString(folder.resolve("L.java"), text).toString();
        final Path classes = folder.resolve(name);
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-g",
                                "-proc:none",
                                "--release",
                                "17",
                                "-cp",
                                "none",
                                "-d",
                                classes.toString(),
                                source))
                .isZero();
        return new Arm(name, name, name, classes, List.of(), false);
    }
}
