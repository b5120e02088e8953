package overgrpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.consensus.raw.RawNode;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.RefusedException;
import io.balsa.consensus.raw.Snapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One member of the group. Only the main thread uses the {@link RawNode}; the other threads put their inputs into a queue. */
public final class Node implements Transport.Listener {
    private static final String USAGE = """
            Usage: overgrpc.Node ID DIRECTORY PORT1 PORT2 PORT3
            Runs node 1, 2 or 3 on the loopback address, with its log in an existing directory.
            The node proposes each line KEY=VALUE of its input, and prints each change of its state.
            It stops at the end of the input.""";

    private static final Membership FIRST_MEMBERS = Membership.ofVoters(1, 2, 3);
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_INPUTS = 1024;

    /** Small, so that a short run has snapshots. */
    private static final int ENTRIES_PER_SNAPSHOT = 50;

    private final BlockingQueue<Runnable> inputs = new ArrayBlockingQueue<>(MAX_INPUTS);
    private final Store store = new Store();
    private final FileStorage storage;
    private final RawNode raft;
    private volatile boolean isRunning = true;

    private Node(final int id, final FileStorage storage) {
        this.storage = storage;
        raft = RawNode.builder(id)
                .raft(config -> config.maxInflightAppends(Transport.MAX_QUEUED_MESSAGES / 8)
                        .maxUncommittedBytes(16 << 20))
                .build(storage);
        load(storage.snapshot(1), "its file");
    }

    /** Runs a node; see {@code --help}. */
    public static void main(final String[] args) throws InterruptedException {
        if (List.of(args).contains("--help")) {
            System.out.println(USAGE);
            return;
        }
        final List<Integer> ports = Stream.of(args)
                .skip(2)
                .filter(Node::isPort)
                .map(Integer::valueOf)
                .distinct()
                .toList();
        if (args.length != 5
                || !args[0].matches("[123]")
                || !Files.isDirectory(Path.of(args[1]))
                || ports.size() != 3) {
            System.err.println("expected an id, an existing directory and three different ports: found=" + List.of(args)
                    + "\n" + USAGE);
            System.exit(2);
        }
        final int id = Integer.parseInt(args[0]);
        try (FileStorage storage = new FileStorage(Path.of(args[1]), FIRST_MEMBERS)) {
            final Node node = new Node(id, storage);
            try (Transport transport = new Transport(id, ports, node)) {
                node.run(transport);
            }
        } catch (final IOException e) {
            System.err.println("the node has stopped: " + e);
            System.exit(1);
        }
    }

    private static boolean isPort(final String text) {
        return text.matches("[1-9]\\d{0,4}") && Integer.parseInt(text) <= 65_535;
    }

    private void run(final Transport transport) throws IOException, InterruptedException {
        final Thread reader = new Thread(this::readCommands, "commands");
        reader.setDaemon(true);
        reader.start();
        long nextTickNs = System.nanoTime();
        while (isRunning) {
            handleInputs(nextTickNs - System.nanoTime());
            if (System.nanoTime() - nextTickNs >= 0) {
                raft.tick();
                // Skip the ticks that a pause has cost. A burst of them would start a needless election.
                nextTickNs = System.nanoTime() + TICK_NS;
            }
            while (raft.hasReady()) {
                handleReady(raft.ready(), transport);
            }
        }
    }

    /** Takes all waiting inputs, so that they share one sync. */
    private void handleInputs(final long timeoutNs) throws InterruptedException {
        final Runnable first = inputs.poll(timeoutNs, TimeUnit.NANOSECONDS);
        if (first == null) {
            return;
        }
        final List<Runnable> batch = new ArrayList<>(List.of(first));
        inputs.drainTo(batch);
        for (final Runnable input : batch) {
            try {
                input.run();
            } catch (final RefusedException | IllegalArgumentException e) {
                // A refused proposal or a damaged message leaves the node unchanged.
                System.out.println("rejected: " + e.getMessage());
            }
        }
    }

    private void handleReady(final Ready ready, final Transport transport) throws IOException {
        // Send first, so that the disks of leader and followers write at the same time.
        for (final Message message : ready.messages()) {
            if (!transport.trySend(message)) {
                report(message, false);
            }
        }
        storage.save(ready);
        load(ready.snapshot(), "the leader");
        for (final Entry entry : ready.committedEntries()) {
            apply(entry);
        }
        raft.advance(ready);
        if (ready.softState() != null
                || ready.snapshot() != null
                || !ready.committedEntries().isEmpty()) {
            System.out.println("leader=" + raft.status().leaderId() + " " + store.summary());
        }
    }

    private void apply(final Entry entry) throws IOException {
        if (entry.confChange() != null) {
            raft.applyConfChange(entry);
        } else if (entry.data().length > 0) {
            store.apply(new String(entry.data(), UTF_8));
        }
        if (entry.index() - storage.appliedIndex() >= ENTRIES_PER_SNAPSHOT) {
            storage.compact(raft.createSnapshot(entry.index(), store.snapshot()));
        }
    }

    private void load(final @Nullable Snapshot snapshot, final String source) {
        if (snapshot != null) {
            store.load(snapshot.data());
            System.out.println("loaded a snapshot from " + source + ": index=" + snapshot.index());
        }
    }

    private void report(final Message message, final boolean hasArrived) {
        if (message.type() == MessageType.SNAPSHOT) {
            raft.reportSnapshot(message.toId(), hasArrived);
        }
        if (!hasArrived) {
            raft.reportUnreachable(message.toId());
        }
    }

    // ---- Called on other threads

    @Override
    public boolean offer(final Message message) {
        return inputs.offer(() -> raft.step(message));
    }

    /** Waits for room, because the leader sends no entries to a peer until its snapshot is reported. */
    @Override
    public void onSent(final Message message, final boolean hasArrived) throws InterruptedException {
        inputs.put(() -> report(message, hasArrived));
    }

    private void readCommands() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (Store.isCommand(line)) {
                    final byte[] command = line.getBytes(UTF_8);
                    inputs.put(() -> raft.propose(command));
                } else {
                    System.out.println("rejected: write KEY=VALUE, with at most 100 and 1000 characters");
                }
            }
        } catch (final IOException | InterruptedException e) {
            System.err.println("cannot read commands: " + e);
        } finally {
            isRunning = false;
        }
    }
}
