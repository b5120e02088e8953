package io.balsa.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.agrona.LangUtil;
import org.junit.jupiter.api.Test;

class TypedStateMachineTest {
    @Test
    void shouldApplyCommandsAndAnswerQueriesWithObjects() {
        final Replica replica = new Replica(new Notebook(0));

        assertThat(replica.apply(0, command("ä"))).isEqualTo("1: ä");
        assertThat(replica.apply(0, command("b"))).isEqualTo("2: äb");
        assertThat(replica.query(bytes("ä"))).isEqualTo("äb");
    }

    @Test
    void shouldRejectWhatTheServiceRejects() {
        final Replica replica = new Replica(new Notebook(0));

        assertThat(replica.apply(0, command(""))).isEqualTo("rejected: nothing to write");
        assertThatThrownBy(() -> replica.query(bytes("x"))).isInstanceOf(CommandRejectedException.class);
    }

    @Test
    void shouldSayHowLongAResultIsWhenItDoesNotFit() {
        assertThat(new Replica(new Notebook(0)).apply(0, command("x".repeat(40))))
                .isEqualTo("too long: 43");
    }

    /** The other nodes would stop as well, and again at each restart. */
    @Test
    void shouldRejectCommandsThatItCannotRead() {
        final Notebook notebook = new Notebook(0);
        final Replica replica = new Replica(notebook);

        for (final byte[] unreadable : new byte[][] {{}, {0}, {0, 0, -1}}) {
            assertThat(replica.apply(0, unreadable)).startsWith("rejected: the service cannot read this command");
        }

        assertThat(notebook.save()).isEmpty();
    }

    /** A codec in Kotlin can throw the checked exceptions of a parser. */
    @Test
    void shouldRejectACommandWhenItsCodecThrowsACheckedException() {
        final Codec<String> parser = new Codec<>() {
            @Override
            public byte[] encode(final String value) {
                return Codec.STRING.encode(value);
            }

            @Override
            public String decode(final byte[] bytes) {
                LangUtil.rethrowUnchecked(new IOException("not valid"));
                return "";
            }
        };
        final Replica replica = new Replica(new Tally(new Codecs<>(parser, parser, parser)));

        assertThat(replica.apply(0, command("a"))).startsWith("rejected: the service cannot read this command");
    }

    /**
     * Libraries such as Jackson wrap an error in the constructor of a command. The other nodes may have applied the command, so the node must
     * find the error and stop.
     */
    @Test
    void shouldNameTheErrorThatKeptACodecFromReadingACommand() {
        final Codec<String> exhausted = new Codec<>() {
            @Override
            public byte[] encode(final String value) {
                return Codec.STRING.encode(value);
            }

            @Override
            public String decode(final byte[] bytes) {
                throw new IllegalArgumentException("not valid", new OutOfMemoryError("planted"));
            }
        };
        final Replica replica = new Replica(new Tally(new Codecs<>(exhausted, exhausted, exhausted)));

        assertThatThrownBy(() -> replica.applyOrThrow(0, command("a")))
                .isInstanceOf(CommandRejectedException.class)
                .hasRootCauseInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void shouldApplyTheSameOnOldAndNewBuildsDuringAnUpgrade() {
        final Notebook oldNotebook = new Notebook(0);
        final Notebook newNotebook = new Notebook(1);
        final Replica oldReplica = new Replica(oldNotebook);
        final Replica newReplica = new Replica(newNotebook);

        for (final String line : new String[] {"a", "b!", "c"}) {
            final byte[] command = CommandBytes.encode(Notebook.SECOND, line);
            assertThat(oldReplica.apply(0, command)).isEqualTo(newReplica.apply(0, command));
        }

        assertThat(newReplica.query(bytes(""))).isEqualTo("ac");
        assertThat(newNotebook.stateHash()).isEqualTo(oldNotebook.stateHash());
        assertThat(newReplica.apply(1, CommandBytes.encode(Notebook.SECOND, "b!")))
                .isEqualTo("4: acB!");
    }

    @Test
    void shouldRefuseToEncodeACommandOfAnImpossibleVersion() {
        assertThatThrownBy(() -> CommandBytes.encode(Notebook.FIRST.needing(line -> -1), "a"))
                .hasMessageContaining("version=-1");
    }

    @Test
    void shouldContinueFromASnapshot() throws IOException {
        final Notebook saved = new Notebook(0);
        new Replica(saved).apply(0, command("x".repeat(200_000)));
        final MemorySnapshot snapshot = new MemorySnapshot();
        final Notebook loaded = new Notebook(0);

        write(saved.beginSnapshot(), snapshot);
        loaded.loadSnapshot(snapshot.source());

        assertThat(loaded.save()).isEqualTo(saved.save());
        assertThat(loaded.stateHash()).isEqualTo(saved.stateHash()).isNotEqualTo(new Notebook(0).stateHash());
    }

    @Test
    void shouldWriteTheStateAsItWasWhenTheServiceChangesItsArray() throws IOException {
        final Tally tally = new Tally(Notebook.FIRST);
        final Replica replica = new Replica(tally);
        final MemorySnapshot snapshot = new MemorySnapshot();
        replica.apply(0, command("a"));

        try (StateSnapshot state = tally.beginSnapshot()) {
            replica.apply(0, command("b"));
            assertThat(state.write(snapshot)).isFalse();
        }

        assertThat(snapshot.bytes()).containsExactly(1);
    }

    private static void write(final StateSnapshot state, final MemorySnapshot snapshot) throws IOException {
        int pieces = 1;
        while (state.write(snapshot)) {
            pieces++;
        }
        state.close();
        assertThat(pieces).isEqualTo(4);
    }

    private static byte[] command(final String line) {
        return CommandBytes.encode(Notebook.FIRST, line);
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Counts commands in an array that it also returns as its state. */
    private static final class Tally implements TypedStateMachine<String, String, String> {
        private final Codecs<String, String, String> codecs;
        private final byte[] count = new byte[1];

        private Tally(final Codecs<String, String, String> codecs) {
            this.codecs = codecs;
        }

        @Override
        public Codecs<String, String, String> codecs() {
            return codecs;
        }

        @Override
        public String apply(final String command, final CommittedCommand entry) {
            count[0]++;
            return "";
        }

        @Override
        public String query(final String query) {
            return "";
        }

        @Override
        public byte[] save() {
            return count;
        }

        @Override
        public void load(final byte[] state) {
            count[0] = state[0];
        }
    }
}
