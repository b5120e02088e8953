package io.balsa.compare;

import static io.balsa.compare.SampleProject.JMH;
import static io.balsa.compare.SampleProject.needs;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A way to arrange a JMH project. Its library has three classes, each with a benchmark. A change makes {@code Slower} slower, makes
 * {@code Faster} faster, and mends a comment in {@code Same}.
 *
 * @param start the folder in which Versus runs
 * @param options more options of Versus
 * @param plain the shell command with which the project runs JMH; see {@link PlainJmhTest} for its functions
 * @param refusal what Versus must say if it refuses; empty if it must measure
 */
record Layout(String name, String start, List<String> options, String plain, String refusal, Sources sources) {
    private static final List<String> SCRIPT = List.of("--build=sh build.sh", "--jar=build/app.jar");
    private static final List<String> NONE = List.of();
    private static final String MAIN = "src/main/java";
    private static final String OWN = "<dependencies>" + JMH + "</dependencies>";
    private static final String SHADE = """
        <plugin><artifactId>maven-shade-plugin</artifactId><version>3.6.0</version><executions><execution><goals><goal>shade</goal></goals>
        <configuration><createDependencyReducedPom>false</createDependencyReducedPom>%s</configuration></execution></executions></plugin>""";
    private static final String BOOT = """
        <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId><version>3.5.16</version>
        <executions><execution><goals><goal>repackage</goal></goals><configuration><mainClass>org.openjdk.jmh.Main</mainClass></configuration>
        </execution></executions></plugin>""";
    private static final String PROFILE = """
        <profiles><profile><id>benchmark</id><dependencies>%s</dependencies><build><plugins><plugin><groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId><version>3.6.4</version><executions><execution><phase>test</phase><goals><goal>exec</goal></goals>
        <configuration><executable>java</executable><commandlineArgs>-Djmh.ignoreLock=true -cp %%classpath org.openjdk.jmh.Main -f 1 -wi 0 -i 3 \
        -r 50ms -bm avgt -rf csv -rff ${settings.localRepository}/scores.csv</commandlineArgs></configuration></execution></executions></plugin>
        </plugins></build></profile></profiles>""".formatted(JMH);

    /** Writes the project before or after the change. */
    @FunctionalInterface
    interface Sources {
        void write(Version version) throws IOException;
    }

    /** The files of a project, before or after the change. */
    record Version(SampleProject project, boolean isNew) {
        /** Returns the milliseconds that each class needs. */
        Map<String, Integer> times() {
            return Map.of("Slower", isNew ? 60 : 10, "Faster", isNew ? 10 : 60, "Same", 10);
        }

        void library(final String sources) throws IOException {
            library(sources, "", Layout::sleep);
        }

        void library(final String sources, final String members, final IntFunction<String> work) throws IOException {
            for (final Map.Entry<String, Integer> time : times().entrySet()) {
                project.write(
                        sources + "/demo/" + time.getKey() + ".java",
                        "package demo; /** Waits %s. */ public class %s { %s public static void work() throws Exception { %s } }"
                                .formatted(
                                        isNew ? "briefly" : "breifly",
                                        time.getKey(),
                                        members,
                                        work.apply(time.getValue()))
                                .replace("NAME", time.getKey()));
            }
        }

        /** Writes a library that is slow if its resource is missing, or not the first of that name with a content. */
        void libraryWithResources(final String sources) throws IOException {
            library(
                    sources,
                    "static final java.io.InputStream FILE = NAME.class.getResourceAsStream(\"/NAME.txt\"); static int ms;",
                    ms -> "if (ms == 0) ms = FILE != null && FILE.read() > 0 ? 10 : 60; Thread.sleep(ms);");
        }

        void resources(final String folder) throws IOException {
            for (final Map.Entry<String, Integer> time : times().entrySet()) {
                final String file = folder + "/" + time.getKey() + ".txt";
                project.write(file, "fast");
                if (time.getValue() > 10) {
                    Files.delete(project.folder().resolve(file));
                }
            }
        }

        void benchmarks(final String sources, final String annotation) throws IOException {
            benchmarks(sources, annotation, "");
        }

        void benchmarks(final String sources, final String annotation, final String members) throws IOException {
            project.write(sources + "/bench/Bench.java", """
                package bench; import org.openjdk.jmh.annotations.*; %s public class Bench {
                @Benchmark public void slower() throws Exception { demo.Slower.work(); }
                @Benchmark public void faster() throws Exception { demo.Faster.work(); }
                @Benchmark public void same() throws Exception { demo.Same.work(); } %s }""".formatted(annotation, members));
        }

        /** Writes a library, and a module of benchmarks that depends on a version of it. Version 0 is an installed release. */
        void twoModules(final int version, final String plugins) throws IOException {
            project.modules("lib", "jmh");
            project.module("lib", "");
            library("lib/" + MAIN);
            project.pom("jmh", "<dependencies>" + JMH + needs("lib", version) + "</dependencies>", plugins);
            benchmarks("jmh/" + MAIN, "");
        }

        void oneModule(final String benchmarks, final String content, final String plugins) throws IOException {
            project.pom(".", content, plugins);
            library(MAIN);
            benchmarks(benchmarks, "");
        }

        /** Writes a script that compiles {@code src} to the folder {@code $C}, and packs that into {@code build/app.jar}. */
        void script(final String classes, final String between) throws IOException {
            project.write("build.sh", """
                set -e; R=%s; C=%s; mkdir -p build $C
                J="$R/org/openjdk/jmh/jmh-core/1.37/jmh-core-1.37.jar $R/net/sf/jopt-simple/jopt-simple/5.0.4/jopt-simple-5.0.4.jar"
                J="$J $R/org/apache/commons/commons-math3/3.6.1/commons-math3-3.6.1.jar"
                P=$(echo $J | tr ' ' :):$R/org/openjdk/jmh/jmh-generator-annprocess/1.37/jmh-generator-annprocess-1.37.jar
                javac -d $C -cp $P:$R/demo/demo-lib/0/demo-lib-0.jar -processor org.openjdk.jmh.generators.BenchmarkProcessor $(find src -name '*.java')
                %s
                { echo 'Class-Path: '; printf '  %%s\\n' $J; } >build/manifest
                jar cfm build/app.jar build/manifest -C $C .""".formatted(project.plugins(), classes, between));
        }
    }

    static String sleep(final int ms) {
        return "Thread.sleep(" + ms + ");";
    }

    /** Returns the layouts that are known. */
    static List<Layout> all() {
        return List.of(modules(), plugins(), scripts(), modes(), files(), others(), shortTurns(), clocks()).stream()
                .flatMap(List::stream)
                .toList();
    }

    private static List<Layout> modules() {
        final String twoJars = "build package && jmh jmh/target/demo-jmh-1.jar:lib/target/demo-lib-1.jar";
        final String shaded = "build package && jmh jmh/target/demo-jmh-1.jar";
        final String withRelease = "build package && jmh jmh/target/demo-jmh-1.jar:$R/demo/demo-lib/0/demo-lib-0.jar";
        final String relocated =
                "<relocations><relocation><pattern>demo</pattern><shadedPattern>hidden</shadedPattern></relocation></relocations>";
        return List.of(
                new Layout(
                        "among the tests",
                        ".",
                        NONE,
                        "build package && jmh target/test-classes:target/classes",
                        "",
                        one -> one.oneModule("src/test/java", OWN, "")),
                new Layout("a module", ".", NONE, twoJars, "", one -> one.twoModules(1, "")),
                new Layout(
                        "a shaded project",
                        "jmh",
                        NONE,
                        "build install -f lib && build package -f jmh && jmh jmh/target/demo-jmh-1.jar",
                        "",
                        one -> one.twoModules(1, SHADE.formatted(""))),
                new Layout(
                        "a relocated library",
                        ".",
                        NONE,
                        shaded,
                        "",
                        one -> one.twoModules(1, SHADE.formatted(relocated))),
                new Layout("a release", "jmh", NONE, withRelease, "demo-lib-0.jar", one -> one.twoModules(0, "")),
                new Layout(
                        "a shaded release",
                        ".",
                        NONE,
                        shaded,
                        "demo-jmh-1.jar",
                        one -> one.twoModules(0, SHADE.formatted(""))),
                new Layout("a release with old resources", ".", NONE, withRelease, ".txt", one -> {
                    one.twoModules(0, "");
                    one.libraryWithResources("lib/" + MAIN);
                    one.resources("lib/src/main/resources");
                }));
    }

    private static List<Layout> plugins() {
        return List.of(
                new Layout(
                        "Spring Boot with tests",
                        ".",
                        NONE,
                        "build package && jmh target/test-classes:target/classes",
                        "",
                        one -> one.oneModule("src/test/java", OWN, BOOT)),
                new Layout(
                        "Spring Boot",
                        ".",
                        NONE,
                        "build package && jmh jmh/target/classes:lib/target/demo-lib-1.jar",
                        "",
                        one -> one.twoModules(1, BOOT)),
                new Layout(
                        "a profile that runs JMH",
                        ".",
                        List.of("-Pbenchmark"),
                        "twice build test -Pbenchmark",
                        "",
                        one -> one.oneModule(MAIN, PROFILE, "")),
                new Layout("a deleted resource", ".", NONE, "build package && jmh target/classes", "", one -> {
                    one.oneModule(MAIN, OWN, "");
                    one.libraryWithResources(MAIN);
                    one.resources("src/main/resources");
                }),
                new Layout(
                        "the order of dependencies",
                        ".",
                        NONE,
                        "build package && jmh jmh/target/classes$(grep -oE 'demo-(one|two)' jmh/pom.xml | sed 's#demo-\\(.*\\)#:\\1/target/classes#' | tr -d '\\n')",
                        "",
                        Layout::swapped));
    }

    private static void swapped(final Version version) throws IOException {
        final SampleProject project = version.project();
        project.modules("one", "two", "jmh");
        for (final String module : List.of("one", "two")) {
            project.module(module, "");
            for (final Map.Entry<String, Integer> time :
                    new Version(project, module.equals("two")).times().entrySet()) {
                project.write(
                        module + "/src/main/resources/" + time.getKey() + ".txt", time.getValue() > 10 ? "" : "fast");
            }
        }
        project.module(
                "jmh", JMH + (version.isNew() ? needs("two", 1) + needs("one", 1) : needs("one", 1) + needs("two", 1)));
        version.libraryWithResources("jmh/" + MAIN);
        version.benchmarks("jmh/" + MAIN, "");
    }

    private static List<Layout> scripts() {
        final String plain = "sh build.sh && jmh build/app.jar";
        final String agent = """
            echo 'Premain-Class: demo.Agent' >build/agent; jar cfm build/agent.jar build/agent -C $C demo; rm -r $C/demo""";
        return List.of(
                new Layout("a script without kept classes", ".", SCRIPT, plain, "", one -> {
                    one.script("$(mktemp -d)", "trap 'rm -r $C' EXIT");
                    one.library("src");
                    one.benchmarks("src", "");
                }),
                new Layout("a script that unpacks a release", ".", SCRIPT, plain, "app.jar", one -> {
                    one.script("build/classes", "(cd $C; jar xf $R/demo/demo-lib/0/demo-lib-0.jar demo)");
                    one.library("library");
                    one.benchmarks("src", "");
                }),
                new Layout("an agent", ".", SCRIPT, plain, "", one -> {
                    one.script("build/classes", agent);
                    one.library("src");
                    one.project()
                            .write(
                                    "src/demo/Agent.java",
                                    "package demo; public class Agent { public static void premain(String text) {} }");
                    one.benchmarks("src", "@Fork(jvmArgsAppend = \"-javaagent:build/agent.jar\")");
                }),
                new Layout("polling and blocking", ".", SCRIPT, plain, "", one -> {
                    one.script("build/classes", "");
                    one.library(
                            "src",
                            "",
                            ms -> ms > 10
                                    ? "for (long end = System.nanoTime() + 60_000_000; System.nanoTime() < end;) Thread.onSpinWait();"
                                    : "Thread.sleep(10);");
                    one.benchmarks("src", "");
                }));
    }

    /** The other layouts have JMH's default mode, a rate. */
    private static List<Layout> modes() {
        final Stream<Layout> annotated = Stream.of("AverageTime", "SampleTime", "SingleShotTime")
                .map(mode -> scripted("the mode " + mode, one -> {
                    one.library("src");
                    one.benchmarks(
                            "src",
                            "@BenchmarkMode(Mode." + mode
                                    + ") @OutputTimeUnit(java.util.concurrent.TimeUnit.MICROSECONDS)"
                                    + " @Warmup(iterations = 1) @Measurement(iterations = 5)");
                }));
        // The mean time of these threads stays the same, but their rate does not.
        final Layout unequal = scripted("unequal threads", one -> {
            one.library(
                    "src",
                    "",
                    ms -> "Thread.sleep(Thread.currentThread().getName().endsWith(\"-1\") ? 140 - %d : %d);"
                            .formatted(ms, ms));
            one.benchmarks("src", "@Threads(2)");
        });
        final Layout groups = scripted("groups", one -> {
            one.library("src");
            one.project()
                    .write(
                            "src/bench/Bench.java",
                            one.times().keySet().stream()
                                    .sorted()
                                    .map(name -> """
                        @Benchmark @Group("%1$s") @GroupThreads(2) public void %1$sWork() throws Exception { demo.%2$s.work(); }
                        @Benchmark @Group("%1$s") public void %1$sWait() throws Exception { Thread.sleep(40); }
                        """.formatted(name.toLowerCase(Locale.ROOT), name))
                                    .collect(Collectors.joining(
                                            "",
                                            "package bench; import org.openjdk.jmh.annotations.*; public class Bench {",
                                            "}")));
        });
        return Stream.concat(annotated, Stream.of(unequal, groups)).toList();
    }

    private static Layout scripted(final String name, final Sources sources) {
        return new Layout(name, ".", SCRIPT, "sh build.sh && jmh build/app.jar", "", one -> {
            one.script("build/classes", "");
            sources.write(one);
        });
    }

    /** Calls that are brief enough for short turns, with costs that such turns could hide. */
    private static List<Layout> shortTurns() {
        return List.of(
                brief(
                        "a working set that just fits the cache",
                        "",
                        """
            static final int[] NEXT = new int[SLOW ? 1 << 24 : 1 << 17];
            static { for (int i = 0; i < NEXT.length; i++) NEXT[i] = (i * 1664525 + 1013904223) & (NEXT.length - 1); }""",
                        "for (int i = 0; i < 100; i++) count = NEXT[count];"),
                brief("costs in bursts", "", "", "spin(SLOW && ++count % 400 == 0 ? 80_000 : 50);"),
                brief(
                        "garbage",
                        "",
                        "static final Object[] KEPT = new Object[1024];",
                        "KEPT[count++ & 1023] = new long[SLOW ? 2048 : 64];"),
                brief(
                        "a concurrent collector",
                        "@Fork(jvmArgsAppend = {\"-XX:+UseZGC\", \"-Xmx128m\"})",
                        "",
                        "static final Object[] KEPT = new Object[1024];",
                        "KEPT[count++ & 1023] = new long[SLOW ? 2048 : 64];"),
                brief("a slow setup for each iteration", """
            @Setup(Level.Iteration) public void reset() throws Exception {
            Thread.sleep(60); demo.Slower.count = 0; demo.Faster.count = 0; }""", "", "spin(SLOW && ++count > 220 ? 900 : 50);"));
    }

    /** Work that goes on while a fork waits. It hides a change from the turns, or shows one in {@code Same}. */
    private static List<Layout> clocks() {
        return List.of(
                clocked("a quota", "static long next;", () -> """
                    long now = System.nanoTime(); next = Math.max(next, now - 200_000_000) + (SLOW ? 18 : 1) * 1_000_000;
                    Thread.sleep(Math.max(10, (next - now) / 1_000_000));"""),
                clocked("a value that expires", "static long expires;", () -> """
                    if (!NEW_SAME) { Thread.sleep(SLOW ? 20 : 10); return; }
                    if (System.nanoTime() > expires) { Thread.sleep(160); expires = System.nanoTime() + 200_000_000; }
                    Thread.sleep(5);"""),
                clocked("a timed flush", "static long due;", () -> """
                    if (System.nanoTime() > due) { Thread.sleep(SLOW ? 250 : 1); due = System.nanoTime() + 250_000_000; }
                    Thread.sleep(2);"""),
                clocked("a server outside the fork", "static java.net.Socket server; static int open;", () ->
                        """
                    if (server == null) { server = new java.net.Socket(java.net.InetAddress.getLoopbackAddress(), %d); server.setTcpNoDelay(true); }
                    server.getOutputStream().write(SLOW ? 18 : 2); Thread.sleep(10);
                    if (++open > 6) server.getInputStream().read();""".formatted(SlowServer.PORT)));
    }

    private static Layout clocked(final String name, final String members, final Supplier<String> work) {
        return new Layout(
                name,
                ".",
                List.of(SCRIPT.get(0), SCRIPT.get(1), "--iterations=8", "--iteration-ms=50"),
                "sh build.sh && ITERATIONS=2 LENGTH=1s jmh build/app.jar",
                "",
                one -> {
                    one.script("build/classes", "");
                    for (final Map.Entry<String, Integer> time : one.times().entrySet()) {
                        one.project().write("src/demo/" + time.getKey() + ".java", """
                package demo; public class %s { static final boolean SLOW = %b, NEW_SAME = %b; %s
                public static void work() throws Exception { %s } }""".formatted(
                                        time.getKey(),
                                        time.getValue() > 10,
                                        one.isNew() && time.getKey().equals("Same"),
                                        members,
                                        work.get()));
                    }
                    one.benchmarks("src", "");
                });
    }

    private static Layout brief(final String name, final String setup, final String members, final String work) {
        return brief(name, "", setup, members, work);
    }

    /** The speed of a machine changes between two runs of plain JMH. So {@code Same} only waits. */
    private static Layout brief(
            final String name, final String annotation, final String setup, final String members, final String work) {
        return new Layout(
                name,
                ".",
                List.of(SCRIPT.get(0), SCRIPT.get(1), "--iterations=8"),
                "sh build.sh && jmh build/app.jar",
                "",
                one -> {
                    one.script("build/classes", "");
                    one.library("src");
                    for (final String type : List.of("Slower", "Faster")) {
                        one.project().write("src/demo/" + type + ".java", """
                package demo; public class %s { static final boolean SLOW = %b; public static int count; %s
                static void spin(long us) { for (long end = System.nanoTime() + 1000 * us; System.nanoTime() < end;) Thread.onSpinWait(); }
                public static void work() { %s } }""".formatted(
                                        type, one.times().get(type) > 10, members, work));
                    }
                    one.benchmarks("src", "@State(Scope.Thread) " + annotation, setup);
                });
    }

    private static List<Layout> files() {
        final String testing = """
            <plugin><artifactId>maven-surefire-plugin</artifactId><configuration><skipTests>false</skipTests></configuration></plugin>""";
        return List.of(
                new Layout(
                        "tests with their own resources", ".", NONE, "build compile && jmh target/classes", "", one -> {
                            one.oneModule(MAIN, OWN, testing);
                            one.libraryWithResources(MAIN);
                            one.resources("src/main/resources");
                            new Version(one.project(), false).resources("src/test/resources");
                            one.project()
                                    .write(
                                            "src/test/java/FailingTest.java",
                                            "public class FailingTest { public void testIt() { throw new Error(); } }");
                        }),
                new Layout(
                        "generated files in a module",
                        ".",
                        NONE,
                        "build package && cd jmh && jmh target/classes:../lib/target/classes",
                        "",
                        one -> {
                            one.twoModules(1, "");
                            one.library(
                                    "lib/" + MAIN,
                                    "",
                                    ms ->
                                            "Thread.sleep(new java.io.File(\"target/classes/NAME.txt\").exists() ? 10 : 60);");
                            one.resources("jmh/src/main/resources");
                        }));
    }

    private static List<Layout> others() {
        return List.of(
                new Layout(
                        "work in the background",
                        ".",
                        List.of(SCRIPT.get(0), SCRIPT.get(1), "--iterations=12"),
                        "sh build.sh && ITERATIONS=12 jmh build/app.jar",
                        "",
                        one -> {
                            one.script("build/classes", "");
                            one.library("src", """
                        static final java.util.concurrent.BlockingQueue<Integer> QUEUE = new java.util.concurrent.ArrayBlockingQueue<>(3);
                        static { Thread writer = new Thread(() -> { try { while (true) for (int i = QUEUE.take(); i > 0; i -= 4) Thread.sleep(2); }
                        catch (InterruptedException e) { return; } }); writer.setDaemon(true); writer.start(); }""", ms -> "Thread.sleep(17); QUEUE.put(" + ms + ");");
                            one.benchmarks("src", "");
                        }),
                new Layout(
                        "Gradle",
                        ".",
                        NONE,
                        "gradle -q --no-daemon jmhClasses && jmh build/classes/java/jmh:build/classes/java/main -t 2 -tu ms -jvmArgs -Dfactor=1",
                        "",
                        one -> {
                            one.project().write("settings.gradle", "rootProject.name = 'demo'");
                            one.project().write("build.gradle", """
                        apply plugin: 'java'
                        repositories { mavenLocal() }
                        sourceSets { jmh }
                        dependencies {
                            jmhImplementation sourceSets.main.output, 'org.openjdk.jmh:jmh-core:1.37'
                            jmhAnnotationProcessor 'org.openjdk.jmh:jmh-generator-annprocess:1.37'
                        }
                        tasks.register('jmh', JavaExec) {
                            mainClass = 'org.openjdk.jmh.Main'; classpath = sourceSets.jmh.runtimeClasspath
                            systemProperty 'factor', '1'; args '-t', '2', '-tu', 'ms'
                        }""");
                            one.library(MAIN, "", ms -> "Thread.sleep(Integer.getInteger(\"factor\") * " + ms + ");");
                            one.benchmarks("src/jmh/java", "");
                        }));
    }

    @Override
    public String toString() {
        return name;
    }
}
