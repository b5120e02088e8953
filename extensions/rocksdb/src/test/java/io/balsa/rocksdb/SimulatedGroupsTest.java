package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Thorough;
import io.balsa.testkit.Simulated;
import io.balsa.testkit.UnderFaults;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** The test kit with one database for each host. */
@Thorough
class SimulatedGroupsTest {
    @UnderFaults(runs = 3)
    void shouldPassACorrectService(final long seed) {
        hosts(Shelves::new).timedModel(Shelves.Keys::model).check(seed);
    }

    @Test
    void shouldFindARangeThatDoesNotMatchTheBounds() {
        assertThatThrownBy(() -> hosts((database, id) -> new Shelves(database, id) {
                            @Override
                            byte[] firstMovedKey(final byte shelf) {
                                return new byte[] {(byte) (shelf + 3)};
                            }
                        })
                        .replay(1))
                .hasMessageContaining("a split has lost or changed a key");
    }

    @Test
    void shouldFindTimersThatStayBehind() {
        assertThatThrownBy(() -> hosts((database, id) -> new Shelves(database, id) {
                            @Override
                            long[] movedTimers(final byte shelf, final Batch batch) {
                                return new long[0];
                            }
                        })
                        .replay(1))
                .hasMessageContaining("a split has moved a key without its timer");
    }

    private static Simulated<byte[], Long, Long> hosts(final BiFunction<SharedDatabase, Integer, Shelves> machines) {
        return Simulated.groups(folder -> SharedDatabase.open(folder, 4 << 20), machines, new Shelves.Keys());
    }
}
