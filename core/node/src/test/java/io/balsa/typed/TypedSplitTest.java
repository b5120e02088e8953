package io.balsa.typed;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.GroupClient;
import io.balsa.node.TestHosts;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypedSplitTest {
    private static final Codecs<Long, String, String> CODECS = new Codecs<>(Codec.LONG, Codec.STRING, Codec.STRING);

    /** A positive number is stored with a timer. A negative one hands the numbers from its amount on to group 1. */
    private static final class Numbers implements TypedStateMachine<Long, String, String>, TimedStateMachine {
        private final SortedSet<String> numbers = new TreeSet<>();
        private Timers timers;

        @Override
        public Codecs<Long, String, String> codecs() {
            return CODECS;
        }

        @Override
        public void useTimers(final Timers newTimers) {
            timers = newTimers;
        }

        @Override
        public String apply(final Long number, final CommittedCommand entry) {
            if (number > 0) {
                numbers.add(number.toString());
                timers.schedule(number, entry.timeMs() + 3_600_000 - 1_000 * number);
            } else {
                final Numbers part = new Numbers();
                part.numbers.addAll(numbers.tailSet(String.valueOf(-number)));
                entry.split(
                        1,
                        part,
                        LongStream.of(timers.ids()).filter(id -> id >= -number).toArray());
                numbers.removeAll(part.numbers);
            }
            return query("");
        }

        @Override
        public String query(final String any) {
            return numbers + " " + Arrays.toString(timers.ids());
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {}

        @Override
        public byte[] save() {
            return Codec.STRING.encode(String.join(",", numbers));
        }

        @Override
        public void load(final byte[] state) {
            numbers.clear();
            numbers.addAll(Arrays.asList(Codec.STRING.decode(state).split(",", -1)));
        }
    }

    @Test
    void shouldHandATypedPartAndTheListedTimersToTheChild(@TempDir final Path directory) {
        try (TestHosts hosts = new TestHosts(directory, 1, (hostId, groupId) -> new Numbers(), config -> config);
                GroupClient client = GroupClient.open(hosts.clientAddresses())) {
            hosts.create(IntStream.of(0), 1);
            final TypedClient<Long, String, String> parent = new TypedClient<>(client.group(0), CODECS);
            LongStream.of(4, 1, 3, 2).forEach(parent::command);

            assertThat(parent.command(-3L)).isEqualTo("[1, 2] [1, 2]");

            assertThat(new TypedClient<>(client.group(1), CODECS).query("")).isEqualTo("[3, 4] [3, 4]");
        }
    }
}
