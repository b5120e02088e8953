package io.balsa.testkit;

import io.balsa.disk.Disk;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the replicas of one run get the same results from the same commands. The first node that applies a command defines the
 * expected result for all others. The state of that node is complete, because the node has applied all earlier commands, or has loaded a
 * snapshot that contains them.
 *
 * <p>Threading: one thread.
 */
final class Replicas<C, Q, R> implements AutoCloseable {
    /** Number of commands between two comparisons of the states, unless they are compared after every command. */
    private static final int SAMPLE = 16;

    private final Service<C, Q, R> service;
    private final long seed;
    private final RealFolders folders;
    private final boolean comparesAll;
    private final Set<Misuse> provoked;
    private final ThrownCommands thrown = new ThrownCommands(this);
    private final Map<Long, Applied> applied = new HashMap<>();
    /**
     * During an upgrade, two builds apply each command. {@link #applied} keeps the outcome from the build that applied the command first.
     * This map keeps the outcome from the other build.
     */
    private final Map<Long, Applied> appliedByOthers = new HashMap<>();

    private final @Nullable BiFunction<? super C, Long, ? extends R> model;
    /** For a group of hosts, what all groups share; otherwise null. */
    private final @Nullable Replicas<C, Q, R> all;

    private final String prefix;
    /** By index, the commands that a client of hosts has chosen. */
    private final Map<Long, C> chosen = new HashMap<>();

    private final Set<Long> hiddenFromModel = new HashSet<>();
    private final Map<Long, byte[]> images = new HashMap<>();

    private @Nullable AssertionError problem;
    private boolean hasResults;
    /** Describes the first command that threw an exception; empty if there is none. */
    private String failed = "";

    private int queryCount;

    /**
     * The outcome of a command on one node.
     *
     * @param isPrevious whether the node still runs the previous build
     * @param snapshotIndex index of the last command in the snapshot that the node has loaded; 0 if it has loaded none
     * @param failure exception of the command, or null
     * @param result encoded result, empty after an exception
     * @param before hash of the state, the events and the timers before the command
     * @param hash hash of the state afterwards, 0 if not computed
     * @param events hash of the events since the previous command, 0 if there are none
     * @param timers hash of all starts and stops of timers so far, 0 if there are none
     */
    record Applied(
            int nodeId,
            boolean isPrevious,
            long snapshotIndex,
            @Nullable Exception failure,
            byte[] result,
            long before,
            long hash,
            long events,
            long timers) {
        /**
         * Returns whether two outcomes are equal. The hash of the state may differ between two builds, because the builds may save the same
         * state in different ways.
         */
        private boolean isSame(final Applied other) {
            return reason().equals(other.reason())
                    && Arrays.equals(result, other.result)
                    && events == other.events
                    && timers == other.timers
                    && (hash == other.hash || isPrevious != other.isPrevious);
        }

        /**
         * Returns how the command failed, as a text that can be compared. The text includes the message of a rejection, but not the message of
         * any other exception.
         */
        private String reason() {
            if (failure == null) {
                return "none";
            }
            return failure instanceof CommandRejectedException ? "rejected: " + failure.getMessage() : "thrown";
        }
    }

    /** @param comparesAll whether the states are compared after each command, to find the first difference */
    Replicas(final Service<C, Q, R> service, final long seed, final boolean comparesAll, final Set<Misuse> provoked) {
        this.provoked = provoked;
        this.service = service.withCheckedRequests(text -> fail(text, null));
        this.seed = seed;
        folders = new RealFolders(seed);
        this.comparesAll = comparesAll;
        model = service.model() == null ? null : service.model().get();
        all = null;
        prefix = "";
    }

    private Replicas(final Replicas<C, Q, R> all, final int groupId, final boolean isTyped) {
        this.all = all;
        prefix = "group " + groupId + ": ";
        service = all.service.withTyped(isTyped).withCheckedRequests(text -> fail(text, null));
        seed = all.seed;
        folders = all.folders;
        comparesAll = all.comparesAll;
        provoked = all.provoked;
        model = all.model;
    }

    /** Returns the replicas of one group of hosts. They share the folders, the model and the first problem with this object. */
    Replicas<C, Q, R> ofGroup(final int groupId, final boolean isTyped) {
        return new Replicas<>(this, groupId, isTyped);
    }

    boolean isOfHosts() {
        return all != null;
    }

    /** Sets the command at an index of a group. The model gets neither splits nor commands that reach the wrong group. */
    void expect(final long index, final C command, final boolean isForModel) {
        chosen.put(index, command);
        if (!isForModel) {
            hideFromModel(index);
        }
    }

    void hideFromModel(final long index) {
        hiddenFromModel.add(index);
    }

    Set<Misuse> provoked() {
        return provoked;
    }

    ThrownCommands thrown() {
        return thrown;
    }

    boolean comparesAll() {
        return comparesAll;
    }

    /** Returns whether a replica has applied the command at an index. */
    boolean isApplied(final long index) {
        return applied.containsKey(index);
    }

    /** Returns the {@link ServiceMachine#ownImage} of each checkpoint and of a part, by index. */
    Map<Long, byte[]> images() {
        return images;
    }

    /** Returns the service. */
    Service<C, Q, R> service() {
        return service;
    }

    /** Returns the files of a service on disk. */
    RealFolders folders() {
        return folders;
    }

    /** Creates the machine of a starting node. */
    StateMachine newMachine(final int nodeId, final int build, final StateMachine registers, final Disk disk) {
        return ServiceMachine.create(nodeId, build, registers, disk, this);
    }

    @Override
    public void close() {
        folders.close();
    }

    /** Returns the first problem of the run, or null. */
    @Nullable
    AssertionError problem() {
        return problem;
    }

    /** Called at the end of a run that has found no problem. Returns an error if all commands failed, because such a run proves nothing. */
    @Nullable
    AssertionError end() {
        return hasResults
                ? null
                : fail("every command was rejected or threw an exception; for example: " + failed, null);
    }

    /** Returns whether the states of the replicas must be compared after the command with this log index. */
    boolean isCompared(final long index) {
        return comparesAll || index % SAMPLE == 0;
    }

    private C commandAt(final long index) {
        return all != null
                ? Objects.requireNonNull(chosen.get(index))
                : service.commands().apply(new Random(StateHash.mix(seed, index)));
    }

    /** Returns the command at a position of the log. */
    byte[] bytesAt(final long index) {
        return service.encode(commandAt(index));
    }

    /** Returns the next query, or null if the service has none. */
    byte @Nullable [] nextQuery() {
        queryCount++;
        return service.queries() == null
                ? null
                : service.codecs()
                        .queries()
                        .encode(service.queries().apply(new Random(StateHash.mix(seed, -queryCount))));
    }

    /** Reports a problem, which ends the run. The node may catch the returned error, so {@code check} throws the error again. */
    AssertionError fail(final String text, final @Nullable Throwable cause) {
        if (problem == null) {
            problem = all == null ? new AssertionError(text, cause) : all.fail(prefix + text, cause);
        }
        return problem;
    }

    /** Throws the first error that {@code fail} has recorded, if there is one. */
    void check() {
        if (problem != null) {
            throw problem;
        }
    }

    /** Called when a node has applied a command. */
    void onApplied(final CommittedCommand entry, final Applied result) {
        final long index = entry.index();
        final Replicas<C, Q, R> whole = all == null ? this : all;
        if (result.failure == null) {
            whole.hasResults = true;
        } else if (whole.failed.isEmpty()) {
            whole.failed = textAt(index) + line(result);
        }
        final Applied first = applied.putIfAbsent(index, result);
        if (first == null) {
            checkModel(index, entry.version(), entry.timeMs(), result);
            return;
        }
        compare(index, first, result);
        if (first.isPrevious() != result.isPrevious()) {
            final Applied firstOfBuild = appliedByOthers.putIfAbsent(index, result);
            if (firstOfBuild != null) {
                compare(index, firstOfBuild, result);
            }
        }
    }

    private void compare(final long index, final Applied first, final Applied result) {
        if (first.isSame(result)) {
            return;
        }
        final String causes = first.isPrevious() == result.isPrevious()
                ? "usual causes: a clock, a random number, the order of a HashMap, or a field that is missing in the"
                        + " snapshot"
                : "usual cause: the new build applies a command differently before its commandVersion is active";
        final boolean isEarlier = comparesAll && first.isPrevious == result.isPrevious && first.before != result.before;
        final String when = isEarlier ? "before" : comparesAll ? "after" : "at or before";
        final String since = isEarlier
                ? "check the callbacks that ran after the previous command: onTimer, onSessionOpened, onSessionClosed"
                        + " or onBatchEnd\n"
                : "";
        throw fail(
                "replicas differ " + when + " this command: " + textAt(index) + line(first) + line(result) + "\n"
                        + since + causes,
                null);
    }

    /**
     * Checks a result against the model. Skips a command whose version is not active yet. The nodes reject that command, but the model does not
     * know the active version.
     */
    private void checkModel(final long index, final int version, final long timeMs, final Applied result) {
        final C command = commandAt(index);
        if (model == null || hiddenFromModel.contains(index) || service.neededVersion(command) > version) {
            return;
        }
        R expected = null;
        Exception failure = null;
        try {
            expected = model.apply(command, timeMs);
        } catch (final Exception e) {
            failure = e;
        }
        final boolean isExpected = failure == null
                ? result.failure == null && Objects.deepEquals(expected, decode(result.result))
                : result.failure != null;
        if (!isExpected) {
            thrown.blameSuspect();
            throw fail(
                    "the result differs from the model's result: " + textAt(index) + line(result) + "\n  model: "
                            + (failure == null ? text(expected) : text(failure)),
                    null);
        }
    }

    /** Returns a command and its index as text. */
    String textAt(final long index) {
        return text(commandAt(index)) + ", index=" + index;
    }

    /** Returns a query as text. */
    String queryText(final byte[] query) {
        return text(service.codecs().queries().decode(query));
    }

    /** Decodes an answer. If the codec cannot, the run fails. */
    R decode(final byte[] result) {
        try {
            return service.codecs().results().decode(result);
        } catch (final Exception e) {
            throw fail("decoding an answer throws " + e + ": " + text(result), e);
        }
    }

    /** Returns an answer as text, even if the codec cannot decode it. */
    String resultText(final byte[] result) {
        try {
            return text(service.codecs().results().decode(result));
        } catch (final Exception e) {
            return text(result);
        }
    }

    private String line(final Applied result) {
        return "\n  node " + result.nodeId + (result.isPrevious ? ", previous build: " : ": ")
                + (result.failure == null ? resultText(result.result) : text(result.failure))
                + (result.hash == 0 ? "" : ", state hash " + Long.toHexString(result.hash))
                + (result.events == 0 ? "" : ", event hash " + Long.toHexString(result.events))
                + (result.timers == 0 ? "" : ", timer hash " + Long.toHexString(result.timers))
                + (result.snapshotIndex == 0
                        ? ""
                        : ", after it loaded a snapshot of the state at index " + result.snapshotIndex);
    }

    static String text(final Exception failure) {
        return failure instanceof CommandRejectedException ? "rejected: " + failure.getMessage() : "throws " + failure;
    }

    static String text(final @Nullable Object value) {
        return value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
    }
}
