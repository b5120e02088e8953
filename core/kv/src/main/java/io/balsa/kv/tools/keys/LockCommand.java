package io.balsa.kv.tools.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvClient;
import io.balsa.kv.KvLock;
import io.balsa.kv.KvRecord;
import io.balsa.tools.ClusterException;
import io.balsa.tools.RecordLine;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scripts/cluster lock}: holds a lock while a program runs. */
@Command(
        name = "lock",
        description = "Acquire a lock, and run a program while holding it. The exit code is that of the program."
                + " The program gets two environment variables: BALSA_TOKEN,"
                + " a number that is higher for each later holder, and BALSA_LOCK, the holder's key."
                + " If the lock is lost, or if this command is stopped, the program gets SIGTERM.")
public final class LockCommand implements Callable<Integer> {
    private static final long LOOK_MS = 50;

    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the lock.")
    private String name = "";

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "PROGRAM", description = "The program and its arguments.")
    private List<String> program = List.of();

    @Option(
            names = "--ttl",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "If this machine fails, the lock is released after this time; default: 10.")
    private int ttlSeconds;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "Longest time to wait for the lock; default: no limit.")
    private @Nullable Integer waitSeconds;

    @Option(names = "--holder", description = "Run no program. Print the token, the key and the value of the holder.")
    private boolean showsHolder;

    public LockCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (ttlSeconds < 1 || (waitSeconds != null && waitSeconds < 0)) {
            throw new IllegalArgumentException("out of range: --ttl=" + ttlSeconds
                    + (waitSeconds == null ? "" : ", --wait=" + waitSeconds) + "; use positive numbers");
        }
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name of the lock is empty; use 1 character or more");
        }
        if (showsHolder) {
            return printHolder();
        }
        final List<String> command = command();
        final Duration maxWait = waitSeconds == null ? Duration.ofDays(365) : Duration.ofSeconds(waitSeconds);
        final byte[] value = ("pid=" + ProcessHandle.current().pid()).getBytes(UTF_8);
        try (KvClient client = store.connect()) {
            final KvLock lock = client.lock(name, value, Duration.ofSeconds(ttlSeconds), maxWait);
            if (lock == null) {
                throw new ClusterException(
                        "the lock is held by another client: name=" + name + ", waited=" + waitSeconds + " s");
            }
            try (lock) {
                out.flush();
                return hold(lock, start(command, lock));
            }
        }
    }

    private int printHolder() {
        if (!program.isEmpty()) {
            throw new IllegalArgumentException(
                    "--holder cannot be combined with a program: " + program.get(0) + "; write: lock --holder NAME");
        }
        return store.with(client -> {
            final KvRecord holder = client.holder(name);
            if (holder == null) {
                throw new ClusterException("the lock has no holder: name=" + name);
            }
            RecordLine.print(out, holder.createRevision() + "\t", holder.key(), holder.value());
        });
    }

    /** Returns the program and its arguments, without the {@code --} that may precede them. */
    private List<String> command() {
        final List<String> words = program.subList(program.indexOf("--") == 0 ? 1 : 0, program.size());
        if (words.isEmpty()) {
            throw new IllegalArgumentException("the program is missing; write: lock NAME PROGRAM");
        }
        if (words.get(0).startsWith("-")) {
            throw new IllegalArgumentException(
                    "not a program: " + words.get(0) + "; write options before the name of the lock");
        }
        return words;
    }

    /**
     * Waits for the program and returns its exit code. Stops the program if the lock is lost. Otherwise, the program of the next holder
     * would run at the same time.
     */
    private int hold(final KvLock lock, final Process process) throws InterruptedException {
        final Thread onSignal = new Thread(
                () -> {
                    stop(process);
                    lock.close();
                },
                "lock-stop");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            while (!process.waitFor(LOOK_MS, TimeUnit.MILLISECONDS)) {
                if (lock.isLost()) {
                    stop(process);
                    throw new ClusterException("the lock is lost, so the program was stopped: name=" + name
                            + "; check the cluster and the network, or raise --ttl");
                }
            }
            return process.exitValue();
        } finally {
            removeHook(onSignal);
        }
    }

    /** Asks the program and its children to stop, and waits until the program has ended. */
    private static void stop(final Process process) {
        final List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        children.forEach(ProcessHandle::destroy);
        process.onExit().join();
    }

    private static void removeHook(final Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The JVM is already shutting down after a signal, so the hook cannot be removed.
        }
    }

    private static Process start(final List<String> command, final KvLock lock) {
        final ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("BALSA_TOKEN", Long.toString(lock.token()));
        builder.environment().put("BALSA_LOCK", new String(lock.key(), UTF_8));
        try {
            return builder.start();
        } catch (final IOException e) {
            throw new ClusterException("the program cannot be started: " + e.getMessage(), e);
        }
    }
}
