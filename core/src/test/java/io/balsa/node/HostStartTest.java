package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.GroupClient;
import io.balsa.testing.Background;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A host that still opens its stored groups. */
class HostStartTest extends CountingHosts {
    private static final int GROUPS = 6;
    private static final int LAST = GROUPS - 1;

    @BeforeEach
    void storeGroups() {
        start(1, config -> config.adminUsers("*"));
        hosts.create(IntStream.range(0, GROUPS), 1);
        addToAll(1);
        hosts.stop(1);
    }

    @Test
    void shouldAnswerForItsFirstGroupsWhileItOpensTheOthers() {
        final CompletableFuture<Void> mayOpenLast = new CompletableFuture<>();
        beforeMachine = groupId -> {
            if (groupId == LAST) {
                TestHosts.await(mayOpenLast);
            }
        };
        final CompletableFuture<Void> launched = Background.run(() -> hosts.start(1));

        try (GroupClient client = GroupClient.open(hosts.clientAddresses())) {
            final CompletableFuture<byte[]> last = client.group(LAST).commandAsync(CountingMachine.ADD);
            assertThat(CountingMachine.countOf(client.group(0).commandAsync(CountingMachine.ADD)))
                    .isEqualTo(2);
            assertThat(launched).isNotDone();
            assertThat(last).isNotDone();

            mayOpenLast.complete(null);
            TestHosts.await(launched);
            assertThat(CountingMachine.countOf(last)).isEqualTo(2);
        }
    }

    @Test
    void shouldOpenTheOtherGroupsWhenOneCannotStart() {
        beforeMachine = groupId -> {
            if (groupId == 1) {
                throw new IllegalStateException("no machine");
            }
        };

        final RaftHost host = hosts.start(1);

        assertThat(host.group(1).failure()).hasMessage("no machine");
        assertThat(add(1, LAST)).isEqualTo(2);
    }

    @Test
    void shouldCloseAndThrowWhenTheMemoryEndsDuringTheStart() {
        beforeMachine = groupId -> {
            if (groupId == LAST) {
                throw new OutOfMemoryError("too many groups");
            }
        };

        assertThatThrownBy(() -> hosts.start(1)).hasMessage("too many groups");

        beforeMachine = groupId -> {};
        hosts.start(1);
        assertThat(addToAll(1)).hasSize(GROUPS).containsOnly(2L);
    }
}
