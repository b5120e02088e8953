package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.EntryFetch;
import io.balsa.consensus.raw.MemoryStorage;
import io.balsa.consensus.raw.RawNode;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.testing.Thorough;
import io.balsa.testkit.JournalStorage.Trait;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

class StorageContractTest {
    @TempDir
    Path directory;

    static Stream<Trait> mistakes() {
        return Stream.of(Trait.values()).filter(trait -> !trait.report.isEmpty());
    }

    static Stream<Trait> designs() {
        return Stream.of(Trait.values()).filter(trait -> trait.report.isEmpty());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    @Thorough
    void shouldFindMistakeInANamedCase(final Trait mistake) {
        assertThatThrownBy(() -> runNamedCases(mistake))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(mistake.report);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "LOSES_VOTE_AT_RESTART",
                "KEEPS_SUFFIX_AFTER_RESTART",
                "KEEPS_LOG_AFTER_SNAPSHOT",
                "FLUSHES_ONLY_AT_CLOSE",
                "COMPACTS_WHOLE_LOG",
                "KEEPS_FETCHED_ENTRIES_AFTER_A_WRITE",
                "DROPS_V1"
            })
    void shouldFindMistakeWithRandomWrites(final Trait mistake) {
        assertThatThrownBy(() -> contract(mistake).shouldAgreeWithTheModelAfterRandomWrites())
                .hasMessageContainingAll(mistake.report, "steps of seed-");
    }

    @ParameterizedTest
    @MethodSource("designs")
    @Thorough
    void shouldAcceptCorrectDesign(final Trait design) throws IOException {
        runNamedCases(design);
        contract(design).shouldAgreeWithTheModelAfterRandomWrites();
    }

    @Test
    void shouldListTheStepsBeforeAFailure() {
        assertThatThrownBy(() -> contract(Trait.SKIPS_CHANGE_OF_VOTE_ALONE).shouldStoreTheVoteWhenTheTermIsUnchanged())
                .hasMessage("""
                        the vote is wrong, so the node could vote twice in a term, or not at all: expected=2, found=0
                        after these steps of run-1:
                          open an empty directory
                          save HardState[term=1, vote=0, commit=0]
                          save HardState[term=1, vote=2, commit=0]
                          close, and open again""");
    }

    @Test
    void shouldFindAVoteThatIsCutToAnInt() {
        assertThatThrownBy(() -> contract(Trait.STORES_VOTE_AS_INT).shouldStoreLargeNumbers())
                .hasMessageContaining(Trait.STORES_VOTE_AS_INT.report);
    }

    @Test
    void shouldFindThatARequestedSnapshotIsIgnored() {
        assertThatThrownBy(() -> contract(Trait.IGNORES_SNAPSHOT_AT_APPLIED_INDEX)
                        .shouldKeepTheLastIndexAndTermWhenCompactingAllEntries())
                .hasMessageContaining(Trait.IGNORES_SNAPSHOT_AT_APPLIED_INDEX.report);
    }

    @Nested
    class InMemory extends StorageContract<MemoryStorage> {
        @Override
        protected MemoryStorage open(final Path unused, final Membership firstMembers) {
            return new MemoryStorage(firstMembers);
        }

        @Override
        protected void save(final MemoryStorage storage, final Ready ready) {
            storage.save(ready);
            // The contract must demand only states from which a node can start.
            assertThat(new RawNode(RaftConfig.builder(1).build(), storage)
                            .status()
                            .lastIndex())
                    .isEqualTo(storage.lastIndex());
        }

        @Override
        protected void compact(final MemoryStorage storage, final Snapshot snapshot) {
            storage.saveSnapshot(snapshot);
            storage.compact(snapshot.index());
        }

        @Override
        protected boolean isDurable() {
            return false;
        }

        @Override
        protected boolean hasLargeIds() {
            return true;
        }

        @Override
        protected boolean requestsSnapshots() {
            return true;
        }
    }

    private void runNamedCases(final Trait trait) throws IOException {
        for (final Method test : AnnotationSupport.findAnnotatedMethods(
                StorageContract.class, Test.class, HierarchyTraversalMode.TOP_DOWN)) {
            if (!test.getName().endsWith("RandomWrites")) {
                ReflectionSupport.invokeMethod(test, contract(trait));
            }
        }
    }

    private StorageContract<JournalStorage> contract(final Trait trait) throws IOException {
        final List<Consumer<JournalStorage>> writes = new ArrayList<>();
        final StorageContract<JournalStorage> contract = new StorageContract<>() {
            @Override
            protected JournalStorage open(final Path folder, final Membership firstMembers) throws IOException {
                return new JournalStorage(trait, writes, folder, firstMembers);
            }

            @Override
            protected void save(final JournalStorage storage, final Ready ready) throws IOException {
                storage.save(ready);
            }

            @Override
            protected void compact(final JournalStorage storage, final Snapshot snapshot) throws IOException {
                storage.compact(snapshot);
            }

            @Override
            protected List<Entry> awaitFetch(final JournalStorage storage, final EntryFetch fetch) {
                return storage.load(fetch);
            }

            @Override
            protected boolean hasLargeIds() {
                return true;
            }

            @Override
            protected boolean requestsSnapshots() {
                return true;
            }
        };
        contract.useDirectory(Files.createTempDirectory(directory, "case"));
        return contract;
    }
}
