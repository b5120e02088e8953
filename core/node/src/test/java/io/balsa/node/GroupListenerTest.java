package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Spin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class GroupListenerTest extends SplittingHosts {
    private final List<String> calls = new CopyOnWriteArrayList<>();

    private final GroupListener listener = new GroupListener() {
        @Override
        public void onAdded(final RaftGroup group) {
            calls.add("+" + group.id());
        }

        @Override
        public void onRemoved(final int groupId) {
            calls.add("-" + groupId);
        }
    };

    @Test
    void shouldReportPresentCreatedSplitAndRemovedGroupsAlthoughAnotherListenerThrows() {
        start(1, false);
        hosts.host(1).addGroupListener(group -> {
            throw new IllegalStateException("bad listener");
        });
        hosts.host(1).addGroupListener(listener);

        Spin.join(hosts.host(1).create(5, 1));
        Spin.join(send(0, Kind.SPLIT, 1));
        Spin.until(() -> calls.size() == 3);
        Spin.join(hosts.host(1).remove(5));
        Spin.join(hosts.host(1).join(5, 1));

        Spin.until(() -> calls.size() == 5);
        assertThat(calls).containsExactly("+0", "+5", "+1", "-5", "+5");
    }

    @Test
    void shouldNameAListenerThatBlocks() {
        start(1, false);
        final CompletableFuture<Void> released = new CompletableFuture<>();

        hosts.host(1).addGroupListener(group -> Spin.join(released));
        Spin.until(() -> hosts.metric(1, "balsa_blocked_seconds") > 0
                && hosts.metric(1, "balsa_blocked_group_listener_seconds_total") > 0);
        released.complete(null);

        Spin.until(() -> !events.linesWith("call=a group listener").isEmpty());
        assertThat(events.linesWith("call=a group listener")).allMatch(line -> line.contains("cannot split"));
    }

    @Test
    void shouldReportTheNewReplicaWhenASplitReplacesAnEmptyOne() {
        start(1, false);
        hosts.host(1).addGroupListener(listener);
        Spin.join(hosts.host(1).join(1, 1));
        Spin.until(() -> calls.size() == 2);

        Spin.join(send(0, Kind.SPLIT, 1));

        Spin.until(() -> calls.size() == 4);
        assertThat(calls).containsExactly("+0", "+1", "-1", "+1");
    }
}
