package io.balsa.ranges.server;

import io.balsa.consensus.Role;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftHost;
import io.balsa.ranges.keeper.Keeper;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.range.LockHeap;
import io.balsa.ranges.range.Range;
import io.balsa.ranges.range.RecentValues;
import io.balsa.ranges.range.RocksRange;
import io.balsa.ranges.register.Register;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.statemachine.StateMachine;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the state machines of a host, and shows them to its keeper. Threading: any thread. */
public final class Machines {
    private final SharedDatabase database;
    private final RecentValues recent;
    private final LockHeap lockHeap;
    private final Map<Integer, Range> ranges = new ConcurrentHashMap<>();

    /** @param memoryBytes the memory of the database. A sixteenth of that, or of the heap, is for the values that commits have replaced */
    public Machines(final SharedDatabase database, final long memoryBytes) {
        this.database = database;
        lockHeap = new LockHeap(Math.min(memoryBytes / 2, Runtime.getRuntime().maxMemory() / 8));
        recent = new RecentValues(Math.min(memoryBytes, Runtime.getRuntime().maxMemory()) / 16);
    }

    public StateMachine create(final int groupId) {
        if (groupId == Route.REGISTER_GROUP) {
            return new Register();
        }
        final RocksRange machine =
                new RocksRange(database, groupId, recent, lockHeap, closed -> ranges.remove(groupId, closed));
        ranges.put(groupId, machine.range());
        return machine;
    }

    static Optional<NodeStatus> statusOf(final RaftHost host, final int groupId) {
        try {
            return Optional.of(host.group(groupId).status());
        } catch (final NoSuchElementException notOnThisHost) {
            return Optional.empty();
        }
    }

    public Keeper.Host on(final RaftHost host) {
        return new Keeper.Host() {
            @Override
            public int[] groups() {
                return host.groups();
            }

            @Override
            public boolean leads(final int groupId) {
                return statusOf(host, groupId)
                        .filter(status -> status.role() == Role.LEADER)
                        .isPresent();
            }

            @Override
            public int commandVersion(final int groupId) {
                return statusOf(host, groupId).map(NodeStatus::commandVersion).orElse(0);
            }

            @Override
            public boolean hasHostOutside(final int groupId) {
                return statusOf(host, groupId)
                        .filter(status -> status.membership().voters().length
                                < host.hosts().size())
                        .isPresent();
            }

            @Override
            public @Nullable Range range(final int groupId) {
                return ranges.get(groupId);
            }

            @Override
            public int[] recordedGroups() {
                return host.recordedGroups();
            }

            @Override
            public CompletableFuture<?> end(final int groupId) {
                return host.endId(groupId);
            }
        };
    }
}
