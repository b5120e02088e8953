package io.balsa.testkit;

import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.consensus.raw.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** Writes to a storage and to the model, restarts the storage, and compares both after each step. A failure lists the steps. */
final class StorageTrial<S extends Storage> implements AutoCloseable {
    enum Restart {
        NONE,
        CLEAN,
        CRASH
    }

    private record Opened<S>(S storage, StorageCheck check) {}

    private final StorageContract<S> contract;
    private final Path directory;
    private final Restart afterEachWrite;
    private final StorageModel model = new StorageModel();
    private final List<String> steps = new ArrayList<>();
    private @Nullable Opened<S> opened;
    private long readyNumber;

    StorageTrial(final StorageContract<S> contract, final Path directory, final Restart afterEachWrite) {
        this.contract = contract;
        this.directory = directory;
        this.afterEachWrite = afterEachWrite;
    }

    void start() {
        step("open an empty directory", () -> {
            Files.createDirectory(directory);
            open();
        });
    }

    StorageTrial<S> vote(final long term, final long nodeId) {
        return save(new HardState(term, nodeId, model.hardState().commit()), null, List.of());
    }

    StorageTrial<S> commit(final long index, final boolean mustSync) {
        return save(
                new HardState(model.hardState().term(), model.hardState().voteId(), index), null, List.of(), mustSync);
    }

    StorageTrial<S> append(final long firstIndex, final long lastIndex, final long term) {
        return save(stateIfNew(term), null, StorageSamples.commands(firstIndex, lastIndex, term));
    }

    /** Stores a snapshot from the leader. */
    StorageTrial<S> receive(final long index, final long term) {
        return save(stateIfNew(term), StorageSamples.snapshot(index, term), List.of());
    }

    private @Nullable HardState stateIfNew(final long term) {
        return term > model.hardState().term()
                ? new HardState(term, 0, model.hardState().commit())
                : null;
    }

    StorageTrial<S> save(
            final @Nullable HardState state, final @Nullable Snapshot snapshot, final List<Entry> entries) {
        return save(state, snapshot, entries, true);
    }

    private StorageTrial<S> save(
            final @Nullable HardState state,
            final @Nullable Snapshot snapshot,
            final List<Entry> entries,
            final boolean mustSync) {
        final Ready ready = new Ready(
                ++readyNumber, List.of(), state, snapshot, entries, mustSync, List.of(), List.of(), List.of(), null);
        model.save(ready);
        step(describe(ready), () -> contract.save(opened().storage, ready));
        return restart(afterEachWrite);
    }

    StorageTrial<S> compact(final long index) {
        final Snapshot snapshot = StorageSamples.snapshot(index, model.term(index));
        model.compact(snapshot);
        step("compact with " + snapshot, () -> contract.compact(opened().storage, snapshot));
        return restart(afterEachWrite);
    }

    StorageTrial<S> restart(final Restart restart) {
        if (restart == Restart.CLEAN && contract.isDurable()) {
            step("close, and open again", () -> {
                close();
                open();
            });
        } else if (restart == Restart.CRASH && contract.isDurable()) {
            step("crash: open the files as they were before close()", () -> {
                final Path copy = FolderCopies.copy(directory, directory.resolveSibling("crash"));
                close();
                FolderCopies.delete(directory);
                Files.move(copy, directory);
                open();
            });
        }
        return this;
    }

    /** Takes a step that Raft allows: terms never decrease, a term has one vote, and committed entries stay. */
    void randomStep(final Random random) {
        final long term = Math.max(1, model.hardState().term());
        final long commit = model.commitIndex();
        final long next = model.lastIndex() + 1;
        switch (random.nextInt(12)) {
            case 0 -> vote(model.hardState().voteId() == 0 ? term : term + 1, random.nextInt(4));
            case 1, 2 -> append(next, next + random.nextInt(8), term);
            case 3 -> save(stateIfNew(term), null, StorageSamples.entriesOfEachKind(next, term));
            case 4, 5 -> {
                final long from = random.nextLong(commit, next) + 1;
                append(from, from + random.nextInt(4), term + 1);
            }
            case 6, 7 -> commit(random.nextLong(commit, next), random.nextBoolean());
            case 8 -> {
                if (model.appliedIndex() < commit) {
                    compact(random.nextLong(model.appliedIndex(), commit) + 1);
                }
            }
            case 9 -> {
                final long index = random.nextLong(commit, next + 4) + 1;
                save(
                        stateIfNew(term + 1),
                        StorageSamples.snapshot(index, term + 1),
                        StorageSamples.commands(index + 1, index + random.nextInt(3), term + 1));
            }
            case 10 -> restart(Restart.CLEAN);
            default -> restart(Restart.CRASH);
        }
    }

    @Override
    public void close() {
        if (opened != null && opened.storage instanceof AutoCloseable storage) {
            opened = null;
            try {
                storage.close();
            } catch (final Exception e) {
                throw new AssertionError("close() has failed: " + e, e);
            }
        }
    }

    private void open() throws Exception {
        final S storage = contract.open(directory, StorageSamples.FIRST_MEMBERS);
        opened = new Opened<>(storage, new StorageCheck(storage, model, fetch -> contract.awaitFetch(storage, fetch)));
        readyNumber = 0;
    }

    private Opened<S> opened() {
        return Objects.requireNonNull(opened);
    }

    private void step(final String description, final Executable action) {
        steps.add(description);
        try {
            action.execute();
            opened().check.run();
        } catch (final Throwable e) {
            final String problem = e instanceof AssertionError ? e.getMessage() : "the last step has failed: " + e;
            throw new AssertionError(
                    problem + "\nafter these steps of " + directory.getFileName() + ":\n  "
                            + String.join("\n  ", steps),
                    e);
        }
    }

    private static String describe(final Ready ready) {
        final StringJoiner parts = new StringJoiner(", ", "save ", ready.mustSync() ? "" : " without mustSync")
                .setEmptyValue("save an empty batch");
        Stream.of(ready.hardState(), ready.snapshot())
                .filter(Objects::nonNull)
                .forEach(part -> parts.add(part.toString()));
        if (!ready.entries().isEmpty()) {
            final Entry last = ready.entries().get(ready.entries().size() - 1);
            parts.add("entries " + ready.entries().get(0).index() + " to " + last.index() + " of term " + last.term());
        }
        return parts.toString();
    }
}
