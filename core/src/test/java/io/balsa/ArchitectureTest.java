package io.balsa;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchRule;
import io.balsa.apply.OwnedState;
import io.balsa.apply.RightsGuard;
import io.balsa.apply.SessionTable;
import io.balsa.apply.SessionUsers;
import io.balsa.apply.Splits;
import io.balsa.apply.StateHashes;
import io.balsa.apply.StateSnapshots;
import io.balsa.apply.call.ThrownExceptions;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.testing.Checkout;
import io.balsa.testing.Slow;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.FileWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Method;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLConnection;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NetworkChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.AbstractMutableDirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the modules cannot enforce: the layers inside them, and which packages may access files, sockets and threads. */
@Slow
class ArchitectureTest {

    private static final DescribedPredicate<JavaClass> SOCKETS = belongTo(
            "sockets",
            Socket.class,
            ServerSocket.class,
            DatagramSocket.class,
            URLConnection.class,
            NetworkChannel.class,
            SelectableChannel.class,
            Pipe.class);

    /** Classes that access the content of files without {@code io.balsa.disk}. */
    private static final DescribedPredicate<JavaClass> FILE_CONTENT = belongTo(
            "file content",
            FileInputStream.class,
            FileOutputStream.class,
            FileReader.class,
            FileWriter.class,
            RandomAccessFile.class,
            FileChannel.class,
            AsynchronousFileChannel.class,
            FileLock.class,
            FileStore.class,
            IoUtil.class);

    private static final DescribedPredicate<JavaClass> FILES = belongTo("files", File.class, Files.class);

    /** What only the owner of a replica's state may use. */
    private static final DescribedPredicate<JavaClass> STATE = belongTo(
            "state",
            OwnedState.class,
            ApplyProgress.class,
            RightsGuard.class,
            SessionTable.class,
            SessionUsers.class,
            Splits.class,
            StateHashes.class,
            StateSnapshots.class,
            ThrownExceptions.class);
    /** A replay has only one thread, so the packages for backups are left out. */
    private static final DescribedPredicate<JavaClass> RUNS_REPLICAS =
            resideOutsideOfPackages(tree("apply"), tree("backup"), tree("node.restore"));

    private static final Pattern LIBRARIES_OF_TESTS =
            Pattern.compile(".*/(bench/|balsa-)(rig|fixtures)/(target/|\\d).*");

    private static final JavaClasses BALSA = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(place -> !place.matches(LIBRARIES_OF_TESTS) && !isFixture(place))
            .importPackages("io.balsa");

    private static final FileGraph SOURCES =
            FileGraph.of(BALSA.stream().filter(type -> !type.getPackageName().startsWith("io.balsa.consensus")));

    /** The circles of files that exist, each by its main file and its size. */
    private static final Map<String, Integer> CIRCLES = Map.ofEntries(
            // Documented types name each other, or offer their own implementations.
            entry("kv.KvClient", 4),
            entry("statemachine.StateMachine", 3),
            entry("statemachine.StateSnapshot", 2),
            entry("typed.Codec", 8),
            // The JDK's provider of selectors and channels has this shape.
            entry("tls.TlsSockets", 8),
            // An owner and its parts refer to each other at run time.
            entry("apply.SessionImage", 13),
            entry("client.ClientWiring", 6),
            entry("gateway.GatewayChannel", 4),
            entry("kv.KvWatchHub", 6),
            entry("kv.store.RevisionStore", 19),
            entry("log.segment.SegmentedLog", 20),
            entry("node.groups.GroupLoop", 2),
            entry("node.groups.GroupReplicas", 6),
            entry("node.groups.Groups", 8),
            entry("node.replica.peers.PeerRouter", 5),
            entry("node.snapshot.SnapshotThread", 5));

    @Test
    void shouldAlsoCheckTheConsensusModule() {
        assertThat(BALSA.contain("io.balsa.consensus.Raft")).isTrue();
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        check(slices().matching("io.balsa.(*)..").should().beFreeOfCycles());
    }

    @Test
    void shouldKeepTheSnapshotStoreBelowItsUsers() {
        check(noClasses()
                .that()
                .haveSimpleName("SnapshotStore")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*Snapshot(Writer|Receiver|Sender|Copy)"));
    }

    @Test
    void shouldHaveNoCyclesInsideConsensus() {
        check(slices().matching("io.balsa.consensus.(*)..").should().beFreeOfCycles());
    }

    /**
     * The documented package {@code node} has both the fronts and the values, such as {@code NodeConfig} and {@code Member}. The fronts
     * build a host, which reads these values. All other subpackages are below this circle, and no circle of files leads through it.
     */
    @Test
    void shouldHaveOnlyTheHostsInACircleWithTheNode() {
        assertThat(SOURCES.ofPackages().circles())
                .filteredOn(circle -> circle.stream().anyMatch(name -> name.startsWith("io.balsa.node")))
                .containsExactly(Set.of("io.balsa.node", "io.balsa.node.groups", "io.balsa.node.host"));
    }

    @Test
    void shouldHaveNoNewCircleOfFiles() {
        final Set<Set<String>> circles = SOURCES.circles();

        assertThat(circles)
                .as("circles across packages")
                .allMatch(circle ->
                        circle.stream().map(FileGraph::packageOf).distinct().count() == 1);
        assertThat(circles)
                .as("pass the part only what it needs; if a circle has shrunk, lower its size in CIRCLES")
                .map(ArchitectureTest::nameAndSize)
                .containsExactlyInAnyOrderElementsOf(CIRCLES.entrySet());
    }

    private static Map.Entry<String, Integer> nameAndSize(final Set<String> circle) {
        final String name = CIRCLES.keySet().stream()
                .filter(known -> circle.contains("io.balsa." + known))
                .findAny()
                .orElseGet(circle::toString);
        return entry(name, circle.size());
    }

    @Test
    void shouldLeaveThreadsPortsAndRingsToTheHost() {
        check(noClasses()
                .that()
                .resideInAPackage(tree("node.replica"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(tree("node.host"), tree("node.groups"), tree("network.tcp"))
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(".*[.](Thread|AgentRunner|Selector|ClientPort|IngressRing)")
                .orShould()
                .callConstructorWhere(describe(
                        "creates a ring",
                        call -> call.getTargetOwner().getName().endsWith("Ring"))));
    }

    /** A part that is kept in a field could be used while another thread has the state. The loader owns the state that it keeps. */
    @Test
    void shouldKeepNoPartOfTheStateOutsideApply() {
        final Stream<String> keepers = BALSA.stream()
                .filter(RUNS_REPLICAS)
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getAllInvolvedRawTypes().stream().anyMatch(STATE))
                .map(JavaField::getFullName);

        assertThat(keepers).containsExactly("io.balsa.node.snapshot.SnapshotLoader$Load.state");
    }

    /** The guard returns a nullable view, so NullAway finds each caller that forgets the check. */
    @Test
    void shouldReachTheStateOnlyThroughItsGuard() {
        final List<String> unguarded = BALSA.stream()
                .filter(RUNS_REPLICAS)
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(call -> call.getTargetOwner().getPackageName().startsWith("io.balsa.apply"))
                .filter(call -> !STATE.test(call.getTargetOwner()))
                .filter(call -> STATE.test(call.getTarget().getRawReturnType()))
                .filter(call -> call.getTarget().resolveMember().stream()
                        .noneMatch(method -> method.reflect() instanceof Method reflected
                                && reflected.getAnnotatedReturnType().isAnnotationPresent(Nullable.class)))
                .map(call -> call.getOriginOwner().getSimpleName() + " calls " + call.getName())
                .distinct()
                .toList();

        assertThat(unguarded)
                .as("only the classes that assemble a replica need no check")
                .containsExactlyInAnyOrder(
                        "StartingState calls state", "NodeRecovery calls state", "ReplicaBuilder calls state");
    }

    /** In {@code client}, {@code kv} and {@code node}, the top package has both the API's entry points and its values, so it is left out. */
    @ParameterizedTest
    @ValueSource(strings = {"apply.(**)", "client.(**)", "kv.(**)", "log.(**)", "node.(**)", "tools.(**)"})
    void shouldHaveNoCyclesBetweenSubpackages(final String pattern) {
        check(slices().matching("io.balsa." + pattern).should().beFreeOfCycles());
    }

    @ParameterizedTest
    @CsvSource({
        // Every rule about messages and entries is in consensus, where the explorer checks it.
        "network.., consensus..",
        "gateway.., consensus..",
        "client.., consensus..",
        "log.., consensus..",
        "apply.., consensus..",
        "network.., client..",
        "client.., network..",
        "client.., gateway..",
        "log.., snapshot..",
        "statemachine.., apply..",
        "statemachine.., client..",
        "typed.., apply..",
        "node.., backup..",
        "node.., typed..",
        // The store is a service like any other.
        "kv.., apply..",
        "kv.., gateway..",
        "tools.., apply..",
        "apply.*, apply",
        "log, log.*",
        "kv.store.., kv",
        "kv, kv.tools..",
        "kv.machine, kv.tools..",
        "kv.protocol, kv.tools..",
        "kv, tools..",
        "kv.machine, tools..",
        "kv.protocol, tools..",
        "kv.store, tools.."
    })
    void shouldNotUseAHigherLayer(final String lower, final String higher) {
        check(noClasses()
                .that()
                .resideInAPackage("io.balsa." + lower)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.balsa." + higher));
    }

    @Test
    void shouldUseOnlyTheLanguageAndItselfInConsensus() {
        final DescribedPredicate<JavaClass> language = resideInAnyPackage(
                        tree("consensus"), "java.lang", "org.jspecify.annotations")
                .or(describe("primitive", type -> type.getBaseComponentType().isPrimitive()));

        check(noClasses()
                .that()
                .resideInAPackage(tree("consensus"))
                .and()
                .resideOutsideOfPackage(tree("consensus.raw"))
                .should()
                .dependOnClassesThat(not(language).or(resideInAPackage(tree("consensus.raw")))));
        // This front may allocate.
        check(noClasses()
                .that()
                .resideInAPackage(tree("consensus.raw"))
                .should()
                .dependOnClassesThat(not(language.or(resideInAnyPackage(
                        "java.util", "java.util.function", "java.util.stream", "java.nio", "java.nio.charset")))));
    }

    @Test
    void shouldHaveNoClockThreadOrGlobalRandomInConsensus() {
        check(noClasses()
                .that()
                .resideInAPackage(tree("consensus"))
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .dependOnClassesThat(belongTo("threads", Thread.class, ThreadLocal.class)));
    }

    /** Selectors are allowed everywhere, because {@code node} owns the selector on which its duty cycle waits. */
    @Test
    void shouldUseSocketsOnlyForClientsPeersAndMonitoring() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(
                        tree("client"), tree("gateway"), tree("link"), tree("monitoring"), tree("network"), tree("tls"))
                .should()
                .dependOnClassesThat(SOCKETS.or(resideInAPackage("java.net.http.."))));
    }

    /** Any other logger could block a thread that a duty cycle waits for. A {@code RawNode} runs on the threads of its user. */
    @Test
    void shouldLogOnlyThroughTheQueue() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(tree("monitoring"), tree("consensus.raw"))
                .should()
                .callMethod(System.class, "getLogger", String.class)
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("java.util.logging"));
    }

    @Test
    void shouldAccessFileContentOnlyInDisk() {
        check(noClasses().that().resideOutsideOfPackage(tree("disk")).should().dependOnClassesThat(FILE_CONTENT));
    }

    /** The command line creates data directories and starts processes. All other packages use {@code disk}. */
    @Test
    void shouldUseFilesAndProcessesOnlyInDiskAndCommandLine() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(tree("disk"), tree("tools"), tree("kv.tools"))
                .should()
                .dependOnClassesThat(FILES.or(belongTo("processes", ProcessBuilder.class))));
    }

    /**
     * If a process has loaded only one buffer class, the JIT compiler knows the target of each call to it. If a second class is loaded
     * later, for example for the first snapshot, the JVM discards the compiled code of the whole commit path.
     */
    @Test
    void shouldUseOnlyOneBufferClass() {
        check(noClasses()
                .should()
                .dependOnClassesThat(JavaClass.Predicates.assignableTo(AbstractMutableDirectBuffer.class)
                        .and(not(belongToAnyOf(AbstractMutableDirectBuffer.class, UnsafeBuffer.class)))
                        .as("are buffer classes other than UnsafeBuffer")));
    }

    @Test
    void shouldUseTheLibrariesOfTheCommandLineOnlyThere() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(tree("tools"), tree("kv.tools"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("picocli..", "com.fasterxml.jackson.."));
    }

    /** The language of the machine must not change digits or letters. The command line sets the locale of its own process. */
    @Test
    void shouldNotDependOnTheLocaleOutsideTheCommandLine() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(tree("tools"), tree("kv.tools"))
                .should()
                .callMethod(String.class, "format", String.class, Object[].class)
                .orShould()
                .callMethod(String.class, "formatted", Object[].class)
                .orShould()
                .callMethod(String.class, "toLowerCase")
                .orShould()
                .callMethod(String.class, "toUpperCase")
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("java.text"));
    }

    @Test
    void shouldHaveNoInternalMethodWithoutACaller() throws IOException {
        final JavaClasses withTests = new ClassFileImporter().importPackages("io.balsa");
        final UncalledMethods uncalled = new UncalledMethods(Checkout.ROOT, withTests);

        assertThat(uncalled.in(BALSA.stream())).as("methods to delete").isEmpty();
        assertThat(uncalled.in(Stream.of(withTests.get(Planted.class))))
                .containsExactly(Planted.class.getName() + ".size(int)");
    }

    /** Its method has a common name, and only calls itself. */
    static final class Planted {
        int size(final int depth) {
            return depth == 0 ? 0 : size(depth - 1) + 1;
        }
    }

    /** The fixtures are in the jar, but only tests run them. */
    private static boolean isFixture(final Location place) {
        final String source = place.asURI().toString().replaceFirst(".*/(io/balsa/[^$.]*).*", "$1.java");
        return new File("src/fixtures/java", source).exists();
    }

    private static String tree(final String name) {
        return "io.balsa." + name + "..";
    }

    private static DescribedPredicate<JavaClass> belongTo(final String what, final Class<?>... types) {
        DescribedPredicate<JavaClass> any = belongToAnyOf(types);
        for (final Class<?> type : types) {
            any = any.or(JavaClass.Predicates.assignableTo(type));
        }
        return any.as("are " + what);
    }

    /** A rule for a package that does not exist would always pass. */
    private static void check(final ArchRule rule) {
        rule.allowEmptyShould(true).check(BALSA);
    }
}
