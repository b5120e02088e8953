package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class CachedFieldsTest {
    private static final class Counting extends DrivenMachine {
        int keyCount = -1;

        @Override
        protected void loadCache(final StateReader state) {
            keyCount = state.scan(new byte[0], null, Integer.MAX_VALUE).size();
        }

        void add(final String key, final Runnable afterwards) {
            run(batch -> {
                batch.put(bytes(key), bytes(key));
                keyCount++;
                afterwards.run();
            });
        }
    }

    @Test
    void shouldFollowTheStateThroughStartsFailuresAndRestores(@TempDir final Path folder) throws IOException {
        try (Counting machine = new Counting()) {
            machine.openIn(folder.resolve("state"));
            assertThat(machine.keyCount).isZero();

            machine.add("a", () -> {});
            assertThatThrownBy(() -> machine.add("b", () -> {
                        throw new CommandRejectedException("no");
                    }))
                    .isInstanceOf(CommandRejectedException.class);
            assertThat(machine.keyCount).isOne();

            machine.write(1).beginCheckpoint(folder.resolve("checkpoint")).finish();
            machine.add("c", () -> {});
            machine.restore(folder.resolve("checkpoint"));
            assertThat(machine.keyCount).isOne();
        }
    }
}
