package io.balsa.rig.machine;

import io.balsa.rig.Background;
import io.balsa.rig.Child;
import io.balsa.rig.Guardian;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.rig.network.Relay;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The machine of this process. */
public final class LocalMachine implements Machine {
    /** Few enough for a rule in a firewall. */
    static final Ports PORTS = new Ports(17_400, 2_000);

    static final int CHUNK_BYTES = 256 << 10;

    private static final int PORT_TRIES = 100;
    private static final long KILL_SECONDS = 10;
    private static final Path MEMORY = Path.of("/dev/shm");

    private final Scratch folder;
    private final String address;
    private final Map<Long, Guardian> processes = new HashMap<>();
    private final Map<Path, Path> installed = new HashMap<>();
    private final List<Relay> relays = new ArrayList<>();
    private final ProcessMeter meter = new ProcessMeter();
    private final Map<Long, Long> usedNs = new HashMap<>();
    private List<ProcessHandle> descendants = List.of();
    private @Nullable Scratch memory;
    private boolean isClosed;

    /** @param place parent of the temporary folder */
    public LocalMachine(final Path place) throws IOException {
        this(place, "127.0.0.1");
    }

    LocalMachine(final Path place, final String address) throws IOException {
        this.address = address;
        folder = new Scratch(place);
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public String java() {
        return JavaProgram.ownJava();
    }

    @Override
    public String folder() {
        return folder.path().toString();
    }

    @Override
    public synchronized String memoryFolder() throws IOException {
        checkOpen();
        if (memory == null) {
            memory = new Scratch(Files.isWritable(MEMORY) ? MEMORY : folder.path());
        }
        return memory.path().toString();
    }

    @Override
    public long parentPid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public long clockAheadNs() {
        return 0;
    }

    @Override
    public int freePort() throws IOException {
        for (int tries = 1; ; tries++) {
            try (DatagramSocket socket = new DatagramSocket(PORTS.take())) {
                return socket.getLocalPort();
            } catch (final BindException e) {
                if (tries == PORT_TRIES) {
                    throw e;
                }
            }
        }
    }

    @Override
    public synchronized int relay(final int targetPort, final long delayNs) throws IOException {
        checkOpen();
        final int port = freePort();
        relays.add(Relay.start(address, port, targetPort, delayNs));
        return port;
    }

    /** Copies a jar of a build directory. A build could replace the original, and a running process could then load no more classes. */
    @Override
    public synchronized String install(final Path classes) throws IOException {
        checkOpen();
        final Path original = classes.toAbsolutePath();
        if (!installed.containsKey(original) && isReplaceable(original) && !folder().contains(File.pathSeparator)) {
            installed.put(original, Files.copy(original, folder.path().resolve(installed.size() + ".jar")));
        }
        return installed.getOrDefault(original, original).toString();
    }

    private static boolean isReplaceable(final Path file) {
        return Files.isRegularFile(file) && file.resolveSibling("").endsWith("target");
    }

    @Override
    public synchronized void createFolder(final String path) throws IOException {
        checkOpen();
        Files.createDirectories(Path.of(path));
    }

    @Override
    public void delete(final String path) throws IOException {
        Scratch.delete(Path.of(path));
    }

    @Override
    public synchronized void write(final String file, final byte[] content) throws IOException {
        checkOpen();
        Files.write(Path.of(file), content);
    }

    @Override
    public boolean fetch(final String file, final Path target) throws IOException {
        final boolean exists = Files.exists(Path.of(file));
        if (exists) {
            Files.copy(Path.of(file), target, StandardCopyOption.REPLACE_EXISTING);
        }
        return exists;
    }

    /** Holds the same lock as {@link #close}, so that {@code close} never misses a process that is starting. */
    @Override
    public synchronized long start(final List<String> command, final String log) throws IOException {
        checkOpen();
        return keep(Child.start(command, Path.of(log))).handle().pid();
    }

    @Override
    public synchronized Child spawn(final List<String> command, final Path errors, final Predicate<String> listener)
            throws IOException {
        checkOpen();
        return keep(Child.listenTo(command, errors, listener));
    }

    private Child keep(final Child child) {
        processes.put(child.handle().pid(), child.guardian());
        return child;
    }

    private void checkOpen() throws IOException {
        if (isClosed) {
            throw new IOException("the measurement is being stopped");
        }
    }

    @Override
    public synchronized boolean isRunning(final long pid) {
        final Guardian guardian = processes.get(pid);
        return guardian != null && guardian.process().isAlive();
    }

    @Override
    public synchronized void kill(final long pid) throws IOException {
        final Guardian guardian = processes.remove(pid);
        if (guardian == null) {
            return;
        }
        final ProcessHandle process = guardian.process();

        process.destroyForcibly();
        try {
            process.onExit().orTimeout(KILL_SECONDS, TimeUnit.SECONDS).join();
        } catch (final CompletionException e) {
            throw new IOException("a process does not stop: pid=" + pid + "; check whether its disk hangs", e);
        }
    }

    @Override
    public synchronized void pause(final boolean isPaused) throws IOException {
        for (final Guardian guardian : processes.values()) {
            guardian.pause(isPaused);
        }
    }

    @Override
    public synchronized void pauseOne(final long pid, final boolean isPaused) throws IOException {
        final Guardian guardian = processes.get(pid);
        if (guardian != null) {
            guardian.pause(isPaused);
        }
    }

    @Override
    public void runTool(final String mainClass, final List<String> arguments) throws IOException {
        try {
            Class.forName(mainClass).getMethod("main", String[].class).invoke(null, (Object)
                    arguments.toArray(new String[0]));
        } catch (final ReflectiveOperationException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }

    @Override
    public synchronized ProcessUse use() {
        return meter.read(metered().map(ProcessHandle::pid).toList());
    }

    @Override
    public synchronized long processorNs() {
        metered().forEach(process -> usedNs.merge(process.pid(), ProcessMeter.processorNs(process), Math::max));
        return usedNs.values().stream().mapToLong(Long::longValue).sum();
    }

    private Stream<ProcessHandle> metered() {
        return Stream.concat(processes.values().stream().map(Guardian::process), descendants.stream());
    }

    @Override
    public synchronized void findDescendants() {
        descendants = processes.values().stream()
                .flatMap(guardian -> guardian.process().descendants())
                .toList();
    }

    @Override
    public long counter(final long pid, final String file, final String name) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), file), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(name + ":"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (final IOException e) {
            return 0;
        }
    }

    // A RemoteMachine calls the next five methods by name, through its HostAgent.

    long nanoTime() {
        return System.nanoTime();
    }

    long length(final String file) throws IOException {
        return Files.exists(Path.of(file)) ? Files.size(Path.of(file)) : -1;
    }

    byte[] read(final String file, final long offset) throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            in.skipNBytes(offset);
            return in.readNBytes(CHUNK_BYTES);
        }
    }

    synchronized void adopt(final long pid) throws IOException {
        checkOpen();
        final Optional<ProcessHandle> process = ProcessHandle.of(pid);
        if (process.isPresent()) {
            processes.put(pid, new Guardian(process.get()));
        }
    }

    void acceptOnce(final int port) throws IOException {
        final ServerSocket listener = new ServerSocket(port, 1, InetAddress.getByName(address));
        Background.start(
                "accept-once",
                () -> CloseHelper.quietCloseAll(() -> listener.accept().close(), listener));
    }

    @Override
    public synchronized void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        findDescendants();
        final List<Guardian> guardians = List.copyOf(processes.values());
        guardians.forEach(guardian -> guardian.process().destroyForcibly());
        CloseHelper.quietCloseAll(relays);
        final Scratch inMemory = memory;
        try (folder;
                inMemory) {
            for (final Guardian guardian : guardians) {
                kill(guardian.process().pid());
                guardian.awaitEnd();
            }
            // A descendant ends with its parent, and must not write while the folder is deleted. If no process reaps
            // it, it seems to live on.
            CompletableFuture.allOf(
                            descendants.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, KILL_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }
}
