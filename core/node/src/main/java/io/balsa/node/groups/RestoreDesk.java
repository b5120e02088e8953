package io.balsa.node.groups;

import io.balsa.access.Caller;
import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.HostDesk.Answer;
import io.balsa.client.hosts.RestoreCall;
import io.balsa.client.hosts.RestoreCall.Step;
import io.balsa.client.hosts.RestoreMark;
import io.balsa.client.hosts.RestoreMembers;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.monitoring.Logs;
import io.balsa.node.NodeSetting;
import io.balsa.node.host.Host;
import io.balsa.node.host.PartSettings;
import io.balsa.node.restore.ReplicaReplay;
import io.balsa.node.restore.RestoreFiles;
import io.balsa.snapshot.SnapshotHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Answers the {@link RestoreCall}s of administrators. For each group, it serves the run that has claimed it last, one step at a time.
 *
 * <p>Threading: any thread. Steps that block run on threads of this class, so that a large state delays no other group.
 */
final class RestoreDesk implements AutoCloseable {
    private static final int MOST_RUNS = 64;
    private static final int MOST_PIECE_BYTES = 1 << 20;
    private static final long ABANDONED_NS = TimeUnit.MINUTES.toNanos(30);

    /** A step that takes longer is answered as delayed. The caller then repeats its call. */
    private static final long ANSWER_MS = 500;

    private static final byte[] NOTHING = {};

    private final Map<Integer, Run> runs = new ConcurrentHashMap<>();
    private final ExecutorService threads;
    private final Host host;
    private final GroupRestores groups;
    private final Disk disk;
    private final Path folder;
    private long runCount;

    private static final class Run {
        private final RestoreFiles files;
        private RestoreCall last;
        private CompletableFuture<byte[]> result;
        private volatile long usedNs;
        private volatile @Nullable SnapshotHead adopted;

        Run(final RestoreFiles files, final RestoreCall claim, final CompletableFuture<byte[]> result) {
            this.files = files;
            last = claim;
            this.result = result;
        }
    }

    RestoreDesk(final Host host, final GroupRestores groups) {
        this.host = host;
        this.groups = groups;
        threads = host.environment().newRestoreThreads();
        disk = host.environment().disk();
        folder = host.config().dataDirectory().resolve("restores");
        delete(folder);
    }

    /** The caller must be an administrator of the host. */
    synchronized CompletableFuture<Answer> answer(final Caller caller, final RestoreCall call, final int maxBytes) {
        Run run = runs.get(call.groupId());
        final boolean isOwn = run != null && run.last.token() == call.token();
        if (call.step() == Step.RELEASE) {
            if (isOwn) {
                end(call.groupId());
            }
            return CompletableFuture.completedFuture(new Answer(ResponseStatus.OK, NOTHING));
        }
        if (run == null || !isOwn) {
            run = claim(call);
        } else if (run.last.step() != call.step() || run.last.position() != call.position()) {
            if (!run.result.isDone()) {
                throw new IllegalStateException("the previous step has not ended: step=" + run.last.step());
            }
            run.result = begin(caller, call, run, maxBytes);
            run.last = call;
        }
        run.usedNs = host.environment().clock().nanoTime();
        final CompletableFuture<Answer> answer = run.result.thenApply(body -> new Answer(ResponseStatus.OK, body));
        return answer.completeAsync(
                () -> new Answer(ResponseStatus.CHANGE_DELAYED, NOTHING),
                host.environment().after(ANSWER_MS));
    }

    private Run claim(final RestoreCall call) {
        if (call.step() != Step.CLAIM) {
            throw new IllegalStateException("this run has lost its claim on the group: groupId=" + call.groupId()
                    + "; another restore or recovery has begun, or the host has restarted");
        }
        end(call.groupId());
        if (runs.size() == MOST_RUNS) {
            throw new IllegalStateException(
                    "too many restores at once: limit=" + MOST_RUNS + "; wait until one has ended");
        }
        final int pieceBytes = Math.min(MOST_PIECE_BYTES, host.config().getInt(NodeSetting.MAX_COMMAND_BYTES));
        final Run run = new Run(
                new RestoreFiles(disk, folder.resolve(Long.toString(++runCount)), groups.identity()),
                call,
                groups.markOf(call.groupId(), pieceBytes).thenApply(RestoreMark::encode));
        run.usedNs = host.environment().clock().nanoTime();
        runs.put(call.groupId(), run);
        return run;
    }

    private CompletableFuture<byte[]> begin(
            final Caller caller, final RestoreCall call, final Run run, final int maxBytes) {
        final RestoreFiles files = run.files;
        return switch (call.step()) {
            case CLAIM, RELEASE -> CompletableFuture.completedFuture(NOTHING);
            case CHECK ->
                call.position() == RestoreCall.FOR_COMMANDS
                        ? groups.lacksCommands(call.groupId()).thenApply(lacks -> lacks ? new byte[1] : NOTHING)
                        : CompletableFuture.completedFuture(NOTHING);
            case WRITE ->
                blocking(() -> {
                    files.write(call.number(), call.position(), call.body());
                    return NOTHING;
                });
            case ADOPT ->
                blocking(() -> {
                    run.adopted = files.adopt(membersOf(call), call.position());
                    return NOTHING;
                });
            case START ->
                groups.start(
                                call,
                                files.groupFolder(),
                                Objects.requireNonNull(run.adopted, "no backup was sent"),
                                threads)
                        .thenApply(none -> NOTHING);
            case JOIN -> groups.join(call).thenApply(none -> NOTHING);
            case RETIRE -> groups.retire(call).thenApply(none -> NOTHING);
            case REPLAY ->
                groups.whileStopped(
                        call.groupId(),
                        source -> blocking(() -> new ReplicaReplay(files, call.groupId(), source)
                                .run(PartSettings.administrators(host.config()), caller)
                                .getBytes(StandardCharsets.UTF_8)));
            case READ -> blocking(() -> files.read(call.position(), maxBytes));
        };
    }

    private static Membership membersOf(final RestoreCall adopt) {
        if (adopt.body().length == 0) {
            return Membership.ofVoters(adopt.members());
        }
        final RestoreMembers members = RestoreMembers.decode(ByteBuffer.wrap(adopt.body()));
        final int[] learners = members.learners().stream().mapToInt(id -> id).toArray();
        return Membership.of(adopt.members(), new int[0], learners, new int[0], false)
                .withTwoZones(members.needsTwoZones());
    }

    private CompletableFuture<byte[]> blocking(final Callable<byte[]> step) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return step.call();
                    } catch (final IOException e) {
                        throw StorageException.of("the files of a restore cannot be used", folder, e);
                    } catch (final Exception e) {
                        throw new CompletionException(e);
                    }
                },
                threads);
    }

    /** Ends the runs whose callers have gone. */
    void expire() {
        if (!runs.isEmpty()) {
            synchronized (this) {
                final long nowNs = host.environment().clock().nanoTime();
                runs.forEach((groupId, run) -> {
                    if (nowNs - run.usedNs >= ABANDONED_NS) {
                        end(groupId);
                    }
                });
            }
        }
    }

    private void end(final int groupId) {
        final Run run = runs.remove(groupId);
        if (run != null) {
            final CompletableFuture<byte[]> unused =
                    run.result.whenCompleteAsync((body, error) -> delete(run.files.folder()), threads);
        }
    }

    private void delete(final Path path) {
        try {
            Folders.delete(disk, path);
        } catch (final IOException e) {
            Logs.named("io.balsa.node")
                    .log(System.Logger.Level.WARNING, "the files of a restore cannot be deleted: folder=" + path, e);
        }
    }

    /** Waits for the running steps, because one may use a state machine. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            threads.awaitTermination(1, TimeUnit.DAYS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
