package io.balsa.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A git repository with the real scripts of {@code .ci}. The programs that they start only record their arguments, and nothing is installed. */
final class FakeCheckout {
    static final Path REAL = Path.of("").toAbsolutePath().getParent();
    static final String RELEASE = "1f54746";

    /** Writes a report for each class that it is asked to test. {@code $REPORT} is the content of its one test. */
    private static final String MAVEN = """
        [ "$1" != -version ] || exec echo Apache Maven 3.10.0
        [[ $* != *process-test-classes* ]] || touch "${2%/*}/bench/faults/target/test-classpath.txt"
        for argument; do
          case $argument in -Dtest=*) classes=${argument#*=} ;; verify) classes=io/balsa/core/PlainTest ;; esac
        done
        for file in $(ls $(echo "$classes" | tr , '\\n' | sed -n 's|..*|*/src/test/java/&.java */*/src/test/java/&.java|p') /dev/null 2>&- | grep java$); do
          [ "$file" != "${FORGOTTEN:-}" ] || continue
          class=${file#*/java/} module=${file%%/src/*}
          class=${class%.java}
          [ "$module" != bench/peers ] || module=bench/peers/aeron
          reports=$module/target/surefire-reports
          [ -d "$reports" ] || mkdir -p "$reports"
          printf '<testsuite name="%s" time="7.5" tests="%s" errors="0" skipped="%s" failures="0">\\n  <testcase name="shouldWork" time="%s">\\n    %s\\n' \\
            "${class//\\//.}" "${TESTS:-1}" "${SKIPPED:-0}" "${TIME:-0}" "${REPORT:-}" >"$reports/TEST-${class//\\//.}.xml"
        done
        """;

    private final Path home;
    private final Path tools;
    private final Path calls;

    /** The result of a command, and the calls of fake programs, such as {@code mvn -B verify}. */
    record Outcome(int exitCode, String output, List<String> calls) {
        List<String> callsOf(final String word) {
            return calls.stream().filter(call -> call.contains(word)).toList();
        }
    }

    FakeCheckout(final Path folder) throws IOException, InterruptedException {
        home = folder.resolve("checkout");
        tools = folder.resolve("tools");
        calls = folder.resolve("calls");
        try (Stream<Path> scripts = Files.list(REAL.resolve(".ci"))) {
            for (final Path script : scripts.toList()) {
                copy(REAL.relativize(script));
            }
        }
        copy(Path.of("scripts/lib.sh"));
        Files.writeString(home.resolve(".ci/programs.sh"), """
            as_root() { "$@"; }
            read_package_lists() { false; }
            from_conda() { false; }
            install_test_programs() { :; }
            """, APPEND);
        addPrograms();
        write(".gitignore", "target/");
        write("core/pom.xml", "");
        write("core/src/test/java/io/balsa/core/PlainTest.java", "");
        write("bench/faults/target/test-classpath.txt", "");
        write("target/releases/" + RELEASE + "/balsa-core-1.jar", "");
        succeed("git init -q && git symbolic-ref HEAD refs/heads/main");
    }

    private void addPrograms() throws IOException {
        for (final String script : List.of("bench", "simulate", "site", "faults")) {
            program("scripts/" + script, "");
        }
        for (final String script : List.of(
                "core/try",
                "dist/try",
                "dist/site/try",
                "examples/projects/try",
                "dist/rehearsal/run",
                "dist/rehearsal/from-etcd",
                "dist/systems/wine",
                "dist/systems/like-macos")) {
            program(script, "");
        }
        for (final String tool :
                "shellcheck actionlint gradle mkdocs python3 curl openssl kube-apiserver ip nft mkfs.ext4 wine wineserver busybox cc"
                        .split(" ", -1)) {
            program("../tools/" + tool, "");
        }
        program("../tools/mvn", MAVEN);
        // Without a time limit, the scripts also run where this program is missing.
        program("../tools/timeout", "shift 2; exec \"$@\"");
        program("../jdk/bin/java", "");
        program("../jdk/bin/javac", "");
        program("../jdk/bin/jar", "");
        write("../jdk/release", "JAVA_VERSION=\"25.0.1\"");
    }

    /** Creates or replaces a program that records its call, and then runs these lines. */
    void program(final String path, final String lines) throws IOException {
        final String record = path.endsWith("timeout") ? "" : "echo \"${0##*/} $*\" >>\"$CALLS\"\n";
        write(path, "#!/usr/bin/env bash\n" + record + lines);
        Files.setPosixFilePermissions(home.resolve(path), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    void write(final String path, final String text) throws IOException {
        final Path file = home.resolve(path).normalize();
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    /** Copies a file of the real checkout. */
    void copy(final Path path) throws IOException {
        Files.createDirectories(home.resolve(path).getParent());
        Files.copy(
                REAL.resolve(path),
                home.resolve(path),
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Commits all files at some hour of a day. */
    void commit(final int hour) throws IOException, InterruptedException {
        succeed("git add -A && GIT_COMMITTER_DATE='%d +0000' git commit -qm change"
                .formatted(1_800_000_000L + 3_600L * hour));
    }

    Outcome succeed(final String command) throws IOException, InterruptedException {
        final Outcome outcome = run(command);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome;
    }

    /** Runs a command of the shell in the checkout. {@code $SHELL_PID} is the process of that shell. */
    Outcome run(final String command) throws IOException, InterruptedException {
        Files.writeString(calls, "");
        final ProcessBuilder builder = new ProcessBuilder("bash", "-c", "export SHELL_PID=$$; " + command)
                .directory(home.toFile())
                .redirectErrorStream(true);
        final Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> !name.equals("PATH"));
        variables.put("PATH", tools + ":" + variables.get("PATH"));
        variables.put("CALLS", calls.toString());
        variables.put("JAVA_HOME", home.resolveSibling("jdk").toString());
        variables.put("GIT_CONFIG_NOSYSTEM", "1");
        for (final String role : List.of("AUTHOR", "COMMITTER")) {
            variables.put("GIT_" + role + "_NAME", "test");
            variables.put("GIT_" + role + "_EMAIL", "test@example.org");
        }
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Outcome(process.waitFor(), output, Files.readAllLines(calls));
    }
}
