package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.testkit.Shelves.Mistake;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class GroupsTest {
    private record Host(Path folder) implements AutoCloseable {
        @Override
        public void close() {}
    }

    private final List<Integer> startedGroups = new ArrayList<>();

    @Test
    void shouldPassACorrectServiceThatSplitsAndMoves() {
        final Map<Integer, Set<Path>> hostsByGroup = new TreeMap<>();

        Simulated.groups(
                        Host::new,
                        (host, groupId) -> {
                            hostsByGroup
                                    .computeIfAbsent(groupId, id -> new HashSet<>())
                                    .add(host.folder());
                            return new Shelves(Mistake.NONE, 0);
                        },
                        new ShelfKeys())
                .check(1);

        assertThat(hostsByGroup).hasSizeGreaterThan(2);
        assertThat(hostsByGroup.get(0)).hasSize(4).noneMatch(Files::exists);
    }

    @UnderFaults(runs = 10)
    @Thorough
    void shouldPassSeveralFirstGroupsWhoseClientsUseADirectory(final long seed) {
        inMemory(Mistake.NONE, new ShelfKeys() {
                    @Override
                    public int firstGroupOf(final Integer key) {
                        return 10 + key % 3;
                    }

                    @Override
                    public int movedTo(final String result) {
                        return result.startsWith(MOVED) ? ELSEWHERE : HERE;
                    }
                })
                .check(seed);

        assertThat(startedGroups).contains(10, 11, 12).doesNotContain(0);
    }

    @UnderFaults(runs = 3)
    @Thorough
    void shouldPassAServiceThatSplitsDuringItsOwnCommands(final long seed) {
        inMemory(Mistake.NONE, new ShelfKeys() {
                    @Override
                    public String command(final Integer key, final Random random) {
                        return random.nextInt(60) == 0
                                ? super.split(key, 1 + random.nextInt(1 << 30))
                                : super.command(key, random);
                    }

                    @Override
                    public String split(final Integer key, final int childId) {
                        return null;
                    }
                })
                .check(seed);

        assertThat(Set.copyOf(startedGroups)).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @Thorough
    @CsvSource(delimiter = '|', textBlock = """
                    PART_LACKS_FIRST_KEY     | a split has lost or changed a key            | the part must contain
                    PARENT_KEEPS_PART        | both groups have a key                       | the parent must drop
                    PARENT_NAMES_NO_CHILD    | a split has lost or changed a key            | or name the child
                    PARENT_NAMES_OTHER_GROUP | the parent names the wrong group             | parent: moved 99
                    CHILD_FORGETS_NEXT_GROUP | forgotten where an earlier split has moved   | pass its name on
                    APPLY_SKIPS_CHECK        | applied although its key has moved           | apply must check
                    TIMERS_STAY              | a split has moved a key without its timer    | moved timers: []
                    ALL_TIMERS_MOVE          | a split has moved a timer without its key    | followsKey
                    TIMERS_ARE_CANCELLED     | cancelled the timer of a moved key           | moved timers: []
                    ID_IS_REUSED             | a split uses the id of another group         | no group has had
                    TIMERS_DIFFER_BY_HOST    | replicas split differently                   | splits off group
                    END_IS_NOT_SAVED         | replicas differ                              | snapshot
                    SPLIT_IS_REJECTED        | no command has split a group                 | rejected: too small
                    """)
    void shouldNameAMistake(final Mistake mistake, final String problem, final String detail) {
        assertThatThrownBy(() -> inMemory(mistake, new ShelfKeys()).check())
                .hasMessageContainingAll(problem, detail, "replay(");
    }

    @Test
    @Thorough
    void shouldIgnoreTimersThatFollowNoKey() {
        inMemory(Mistake.TIMERS_STAY, new ShelfKeys() {
                    @Override
                    public boolean followsKey(final long timerId) {
                        return false;
                    }
                })
                .check(1);
    }

    @Test
    void shouldCompareWithTheModelAndRepeatARun() {
        assertThatThrownBy(() -> inMemory(Mistake.NONE, new ShelfKeys())
                        .model(() -> command -> "many")
                        .replay(1))
                .hasMessageStartingWith("group 0: the result differs from the model's result");
    }

    @Test
    void shouldRejectWhatItCannotRun() {
        assertThatThrownBy(() -> inMemory(Mistake.NONE, new ShelfKeys()).upgradedFrom(Counters::new))
                .hasMessageContaining("upgrades only a cluster of nodes");
        assertThatThrownBy(() -> inMemory(Mistake.NONE, new ShelfKeys() {
                    @Override
                    public List<Integer> keys() {
                        return List.of();
                    }
                }))
                .hasMessageContaining("needs keys");
    }

    private Simulated<String, String, String> inMemory(final Mistake mistake, final ShelfKeys keys) {
        return Simulated.groups(
                groupId -> {
                    startedGroups.add(groupId);
                    return new Shelves(mistake, startedGroups.size());
                },
                keys);
    }
}
