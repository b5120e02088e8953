package io.balsa.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tools.ServerProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A process ends although a shutdown hook closes its node or host, and its last log lines arrive. */
@Slow
class ProcessExitTest {
    private static final int CODE = 7;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"node, apply", "host, write"})
    void shouldEndWhenTheServiceExits(final String front, final String call) throws Exception {
        assertThat(run(CODE, front, call)).contains("node 1 is not closed");
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({
        "node, query",
        "node, listener",
        "node, beginSnapshot",
        "node, write",
        "node, close",
        "node, helper",
        "applyThread, apply",
        "invoker, apply",
        "invoker, close",
        "host, apply",
        "host, close"
    })
    void shouldEndWhenTheServiceExitsAnywhere(final String front, final String call) throws Exception {
        shouldEndWhenTheServiceExits(front, call);
    }

    @Test
    void shouldLogTheCloseInAShutdownHook() throws Exception {
        assertThat(run(CODE, "node", "main")).contains("node 1 closed");
    }

    /** The default format would otherwise name the class that has passed the line on. */
    @Test
    void shouldNameTheLoggerAsTheSourceOfEachLine() throws Exception {
        assertThat(run(CODE, "node", "main")).contains(" io.balsa.node").doesNotContain("io.balsa.monitoring");
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"host, main", "invoker, main", "node, callback"})
    void shouldCloseWhenAnotherThreadExits(final String front, final String call) throws Exception {
        assertThat(run(CODE, front, call)).contains("node 1 closed");
    }

    @Thorough
    @Test
    void shouldStaySilentInTheHookWhenTheLogIsOff() throws Exception {
        assertThat(run(CODE, "node", "silent")).doesNotContain("node 1");
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"node", "server", "lateHook"})
    void shouldEndWhenTheOutputIsBlocked(final String front) throws Exception {
        run(1, front, "blocked");
    }

    @Test
    void shouldCollectTheGarbageOfAnyServerBeforeItIsReady() throws Exception {
        assertThat(run(1, "server", "main")).containsSubsequence("(System.gc())", "node 1 serves");
    }

    private String run(final int exitCode, final String front, final String call) throws Exception {
        final Path output = directory.resolve("output");
        final Process process = new ProcessBuilder(ChildJvm.command(
                        List.of("--add-opens=java.base/java.lang=ALL-UNNAMED", "-Xlog:gc"),
                        Program.class,
                        directory.resolve("data").toString(),
                        front,
                        call))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            Spin.poll(() -> !process.isAlive());
            final String said = Files.readString(output, UTF_8);

            assertThat(process.exitValue()).as(said).isEqualTo(exitCode);
            return said;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Exits in the call with the given name. */
    record Program(String exitingCall) implements StateMachine, LeadershipListener {
        private static final Logger BALSA = Logger.getLogger("io.balsa");

        public static void main(final String[] arguments) throws InterruptedException, ReflectiveOperationException {
            final String front = arguments[1];
            final Program service = new Program(arguments[2]);
            BALSA.setLevel(service.exitingCall.equals("silent") ? Level.OFF : Level.INFO);
            if (service.exitingCall.equals("blocked")) {
                blockOutput();
            }
            final NodeConfig config = SmallNode.config()
                    .clusterId(42)
                    .nodeId(1)
                    .members(LocalCluster.membersOnFreePorts(1))
                    .dataDirectory(Path.of(arguments[0]))
                    .set(NodeSetting.SNAPSHOT_ENTRIES, 10)
                    .set(NodeSetting.APPLY_THREAD, front.equals("applyThread") ? 1 : 0)
                    .threadingMode(front.equals("invoker") ? ThreadingMode.INVOKER : ThreadingMode.SHARED)
                    .build();
            if (front.equals("host")) {
                final RaftHost host = RaftHost.launch(config, groupId -> service);
                Spin.join(host.create(5, 1));
                service.use(host::close, host.group(5)::submit, host.group(5)::query);
                return;
            }
            final RaftNode node = RaftNode.launch(config, service);
            if (front.equals("lateHook")) {
                delayHookOfLogging();
            }
            if (front.equals("server")) {
                final CommandLine command = new CommandLine(CommandLine.Model.CommandSpec.create());
                System.exit(new ServerProcess(config, () -> {}, IOException::new, node::close).serve(command));
            }
            if (front.equals("invoker")) {
                new Thread(() -> Spin.until(() -> node.doWork() < 0)).start();
            }
            service.use(node::close, node::submit, query -> {
                node.addLeadershipListener(service);
                return node.query(query);
            });
        }

        private void use(
                final Runnable close,
                final Function<byte[], CompletableFuture<byte[]>> commands,
                final Function<byte[], CompletableFuture<byte[]>> queries) {
            final Thread main = Thread.currentThread();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                // The hook of java.util.logging must have done its harm.
                Spin.until(() -> Logger.getLogger("").getHandlers().length == 0);
                close.run();
            }));
            Spin.join(queries.apply(new byte[1]));
            if (exitingCall.equals("close")) {
                close.run();
            }
            if (List.of("main", "silent", "blocked").contains(exitingCall)) {
                System.exit(CODE);
            }
            while (true) {
                Spin.join(commands.apply(new byte[1])
                        .thenRun(() -> on(main.equals(Thread.currentThread()) ? "" : "callback")));
            }
        }

        /** The JVM starts the hooks in any order. Here, that of Balsa has ended before that of {@code java.util.logging} begins. */
        private static void delayHookOfLogging() throws ReflectiveOperationException {
            final Field field =
                    Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
            field.setAccessible(true);
            final Map<String, Thread> hooks = new HashMap<>();
            ((Map<?, ?>) field.get(null))
                    .keySet().stream().map(Thread.class::cast).forEach(hook -> hooks.put(hook.getName(), hook));
            final Thread cleaner = hooks.get("Logging-Cleaner");
            Runtime.getRuntime().removeShutdownHook(cleaner);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                Spin.poll(() -> hooks.get("balsa-log-exit").getState() == Thread.State.TERMINATED);
                cleaner.start();
                Spin.poll(() -> !cleaner.isAlive());
            }));
        }

        private static void blockOutput() {
            final PrintStream blocked = new PrintStream(new OutputStream() {
                @Override
                public void write(final int value) {
                    new Semaphore(0).acquireUninterruptibly();
                }
            });
            System.setOut(blocked);
            System.setErr(blocked);
        }

        private void on(final String call) {
            if (call.equals(exitingCall)) {
                System.exit(CODE);
            }
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            on("apply");
            final Thread helper = new Thread(() -> on("helper"));
            helper.start();
            Spin.until(() -> !helper.isAlive());
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            on("query");
        }

        @Override
        public void onLeading(final long term) {
            on("listener");
        }

        @Override
        public void onFollowing() {
            // The first call is enough.
        }

        @Override
        public StateSnapshot beginSnapshot() {
            on("beginSnapshot");
            return new StateSnapshot() {
                @Override
                public boolean write(final SnapshotSink sink) {
                    on("write");
                    return false;
                }

                @Override
                public void close() {
                    // The view holds nothing.
                }
            };
        }

        @Override
        public void close() {
            on("close");
        }
    }
}
