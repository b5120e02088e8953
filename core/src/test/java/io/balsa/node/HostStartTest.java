package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.GroupClient;
import io.balsa.rig.Background;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A host that still opens its stored groups. */
@Slow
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
                Spin.join(mayOpenLast);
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
            Spin.join(launched);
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

    @Thorough
    @Test
    void shouldStartAReplicaWhenItsDiskHasRoomAgainUnlessItWasRemoved() {
        beforeMachine = groupId -> {
            if (groupId < 2) {
                throw new IllegalStateException(new NoRoomException("full", new IOException()));
            }
        };
        final RaftHost host = hosts.start(1);
        assertThat(host.group(1).failure()).hasMessageContaining("full");
        Spin.join(host.remove(0));

        beforeMachine = groupId -> {};

        Spin.until(() -> host.group(1).failure() == null);
        assertThat(add(1, 1)).isEqualTo(2);
        assertThat(host.group(1).status().impairment()).isNull();
        assertThat(host.groups()).doesNotContain(0);
    }

    @Test
    void shouldDeleteAStateWhenACrashHasFollowedItsTombstone() throws IOException {
        Spin.join(hosts.start(1).remove(1));
        hosts.close();
        final Path state = Files.createDirectories(directory.resolve("host-1/groups/1/state"));
        final List<String> calls = new CopyOnWriteArrayList<>();
        final StateMachine removed = (StateMachine) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DiskStateMachine.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName() + " " + Files.exists(state));
                    return null;
                });
        hosts = new TestHosts(
                directory, 1, (hostId, groupId) -> groupId == 1 ? removed : new CountingMachine(), config -> config);

        assertThat(calls).containsExactly("delete true", "close true");
        assertThat(state).doesNotExist();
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
