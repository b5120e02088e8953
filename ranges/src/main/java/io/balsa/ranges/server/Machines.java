package io.balsa.ranges.server;

import io.balsa.consensus.Role;
import io.balsa.node.RaftHost;
import io.balsa.ranges.keeper.Keeper;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.range.Range;
import io.balsa.ranges.range.RocksRange;
import io.balsa.ranges.register.Register;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.statemachine.StateMachine;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the state machines of a host, and shows them to its keeper. Threading: any thread. */
public final class Machines {
    private final SharedDatabase database;
    private final Map<Integer, Range> ranges = new ConcurrentHashMap<>();

    public Machines(final SharedDatabase database) {
        this.database = database;
    }

    public StateMachine create(final int groupId) {
        if (groupId == Route.REGISTER_GROUP) {
            return new Register();
        }
        final RocksRange machine = new RocksRange(database, groupId, closed -> ranges.remove(groupId, closed));
        ranges.put(groupId, machine.range());
        return machine;
    }

    public Keeper.Host on(final RaftHost host) {
        return new Keeper.Host() {
            @Override
            public int[] groups() {
                return host.groups();
            }

            @Override
            public boolean leads(final int groupId) {
                try {
                    return host.group(groupId).status().role() == Role.LEADER;
                } catch (final NoSuchElementException notOnThisHost) {
                    return false;
                }
            }

            @Override
            public @Nullable Range range(final int groupId) {
                return ranges.get(groupId);
            }

            @Override
            public CompletableFuture<?> remove(final int groupId) {
                return host.remove(groupId);
            }
        };
    }
}
