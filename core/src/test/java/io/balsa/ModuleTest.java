package io.balsa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.consensus.Raft;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Uses the library on the module path. All other tests use the class path, and so cannot find a mistake in the descriptor. */
@Slow
class ModuleTest {
    private static final String NAME = "io.balsa.core";
    private static final String CONSENSUS = "io.balsa.consensus";

    /** The flag that docs/build/embedding.md names for modules. */
    private static final String OPENS = "--add-opens=java.base/jdk.internal.misc=org.agrona";

    private static final String CLASSES = pathOf(RaftNode.class);

    @TempDir
    private static Path folder;

    /** Tests run before the build creates the jar of core, and in {@code mvn test} also that of consensus. */
    @BeforeAll
    static void createJars() throws IOException {
        Files.createDirectory(jars());
        final Path consensus = Path.of(pathOf(Raft.class));
        if (Files.isDirectory(consensus)) {
            createJar(CONSENSUS, "consensus", consensus);
        } else {
            Files.copy(consensus, jarOf(CONSENSUS));
        }
        createJar(NAME, ".", Path.of(CLASSES));
    }

    private static void createJar(final String name, final String project, final Path classes) throws IOException {
        // The path of the checkout may contain a colon, which would separate two paths.
        final Path linked = Files.createSymbolicLink(folder.resolve(name + "-classes"), classes);
        final String descriptor = folder.resolve(name + "-descriptor").toString();
        final String libraries = pathOf(
                DirectBuffer.class,
                Nullable.class,
                CommandLine.class,
                ObjectMapper.class,
                JsonFactory.class,
                JsonProperty.class);
        tool(
                "javac",
                "-p",
                jars() + File.pathSeparator + libraries,
                "--patch-module",
                name + "=" + linked,
                "-d",
                descriptor,
                project + "/src/main/module/module-info.java");
        tool(
                "jar",
                "-c0f",
                jarOf(name).toString(),
                "-C",
                descriptor,
                "module-info.class",
                "-C",
                classes.toString(),
                "io");
    }

    @Test
    void shouldRunConsensusWithNoLibraryAndNoFlag(@TempDir final Path program) throws Exception {
        final Path descriptor =
                Files.writeString(program.resolve("module-info.java"), "module alone { requires io.balsa.consensus; }");
        final Path main = Files.writeString(program.resolve("Main.java"), """
                package io.balsa.example;

                public class Main {
                    public static void main(String[] arguments) {
                        var cluster = new EmbeddedCore(3);
                        cluster.elect().propose("light");
                        cluster.run();
                        System.out.println(cluster.node(3).applied());
                    }
                }
                """);
        final String classes = program.resolve("classes").toString();
        final String module = jarOf(CONSENSUS).toString();
        tool(
                "javac",
                "-p",
                module,
                "-d",
                classes,
                descriptor.toString(),
                main.toString(),
                "consensus/src/test/java/io/balsa/example/EmbeddedCore.java");

        final String said = java("-p", classes + File.pathSeparator + module, "-m", "alone/io.balsa.example.Main");

        assertThat(said).contains("light");
    }

    @Test
    void shouldRunTheExampleOfTheReadmeWithNoLibraryButAgrona() throws Exception {
        final Path descriptor =
                Files.writeString(folder.resolve("module-info.java"), "module counter { requires io.balsa.core; }");
        final Path main = Files.writeString(folder.resolve("Main.java"), """
                package io.balsa.example;

                public class Main {
                    public static void main(String[] ports) {
                        var self = new io.balsa.node.Member(1, "127.0.0.1", Integer.parseInt(ports[0]), Integer.parseInt(ports[1]));
                        System.out.println("sum=" + ReplicatedCounter.add(self, java.nio.file.Path.of("data"), 5));
                        System.out.println(io.balsa.consensus.Role.LEADER);
                    }
                }
                """);
        final String classes = folder.resolve("counter").toString();
        final String modules = jars() + File.pathSeparator + pathOf(DirectBuffer.class);
        tool(
                "javac",
                "-p",
                modules,
                "-d",
                classes,
                descriptor.toString(),
                main.toString(),
                "node/src/test/shared/io/balsa/example/ReplicatedCounter.java");

        final String said = java(
                OPENS,
                "-p",
                classes + File.pathSeparator + modules,
                "-m",
                "counter/io.balsa.example.Main",
                Integer.toString(Ports.free()),
                Integer.toString(Ports.free()));

        assertThat(said).contains("sum=5", "LEADER");
    }

    /** The class path of the node's own tests names what a user of {@code balsa-node} gets, and the libraries of those tests. */
    @Test
    void shouldGiveAUserOfTheNodeNoStoreCommandLineOrFixture(@TempDir final Path program) throws Exception {
        final Pattern ofTests = Pattern.compile("test-classes$|/(bench/|balsa-)(rig|fixtures)/");
        final String libraries = Stream.of(Files.readString(Path.of("node/target/test-classpath.txt"))
                        .split(File.pathSeparator, -1))
                .filter(entry -> !ofTests.matcher(entry).find())
                .collect(Collectors.joining(File.pathSeparator));
        final Path main = Files.writeString(program.resolve("Main.java"), """
                void main(String[] ports) {
                    var self = new io.balsa.node.Member(1, "127.0.0.1", Integer.parseInt(ports[0]), Integer.parseInt(ports[1]));
                    IO.println("sum=" + io.balsa.example.ReplicatedCounter.add(self, Path.of("alone"), 5));
                    IO.println(Stream.of("io/balsa/kv/KvClient", "io/balsa/tools/CommandLines", "io/balsa/disk/SimDisk",
                                    "io/balsa/node/SteppedNode", "picocli/CommandLine", "io/balsa/node/RaftHost")
                            .filter(name -> ClassLoader.getSystemResource(name + ".class") != null)
                            .toList());
                }
                """);
        final String counter = "node/src/test/shared/io/balsa/example/ReplicatedCounter.java";
        tool("javac", "-cp", libraries, "-d", program.toString(), main.toString(), counter);

        final String said = java(
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-cp",
                program + File.pathSeparator + libraries,
                "Main",
                Integer.toString(Ports.free()),
                Integer.toString(Ports.free()));

        assertThat(said).contains("sum=5", "[io/balsa/node/RaftHost]");
    }

    @Test
    void shouldRunTheCommandLineWhenPicocliIsAdded() throws Exception {
        final String modules = jars() + File.pathSeparator + pathOf(DirectBuffer.class, CommandLine.class);

        final String said = java(
                OPENS, "-p", modules, "--add-modules", "info.picocli", "-m", NAME + "/io.balsa.kv.KvServer", "--help");

        assertThat(said).contains("--node-id");
    }

    /** The released method {@code RaftStatus.progressAt} needs the one package without pages. */
    @ParameterizedTest
    @CsvSource({"consensus, io.balsa.consensus", "., io.balsa.consensus io.balsa.core"})
    void shouldExportOnlyThePackagesThatTheJavadocDescribes(final Path project, final String modules)
            throws IOException {
        final Stream<String> described = Pattern.compile("<include>(io/balsa/.+)/[^/]+\\.java</include>")
                .matcher(Files.readString(project.resolve("pom.xml")))
                .results()
                .map(include -> include.group(1).replace('/', '.'));
        final Stream<String> exported = Stream.of(modules.split(" "))
                .flatMap(name -> descriptor(name).exports().stream())
                .filter(export -> !export.isQualified())
                .map(ModuleDescriptor.Exports::source);

        assertThat(exported)
                .hasSameElementsAs(Stream.concat(described, Stream.of("io.balsa.consensus.progress"))
                        .toList());
    }

    @Thorough
    @Test
    void shouldExportEachPackageOfConsensusThatCoreUses() {
        final Stream<String> used = Pattern.compile("-> (io\\.balsa\\.consensus\\S*)")
                .matcher(
                        tool("jdeps", "-verbose:package", Path.of(CLASSES, "io").toString()))
                .results()
                .map(dependency -> dependency.group(1));

        assertThat(used)
                .isNotEmpty()
                .isSubsetOf(descriptor(CONSENSUS).exports().stream()
                        .map(ModuleDescriptor.Exports::source)
                        .toList());
    }

    @Thorough
    @Test
    void shouldRequireEachModuleOfTheJdkThatItUses() {
        final String used = tool(
                "jdeps",
                "--list-deps",
                "--ignore-missing-deps",
                Path.of(CLASSES, "io").toString());

        assertThat(descriptor(NAME).requires().stream().map(ModuleDescriptor.Requires::name))
                .containsAll(used.lines().map(String::strip).toList());
    }

    private static ModuleDescriptor descriptor(final String name) {
        return ModuleFinder.of(jars()).find(name).orElseThrow().descriptor();
    }

    private static Path jars() {
        return folder.resolve("jars");
    }

    private static Path jarOf(final String module) {
        return jars().resolve(module + ".jar");
    }

    /** Returns the jars or folders that contain the classes. */
    private static String pathOf(final Class<?>... types) {
        return Stream.of(types)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(location -> Path.of(URI.create(location.toString())).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Runs a tool of the JDK in this process, and returns its output. */
    private static String tool(final String name, final String... arguments) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said);
        final int exitCode = ToolProvider.findFirst(name).orElseThrow().run(out, out, arguments);
        assertThat(exitCode).as(said.toString()).isZero();
        return said.toString();
    }

    /** Runs a JVM, and returns its output. */
    private static String java(final String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        final Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        final String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
