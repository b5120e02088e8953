package io.balsa.rocksdb.upgrade;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import io.balsa.typed.codecs.JacksonCodec;
import java.util.TreeMap;

/** Knows the group of each tenant, and issues the ids of all groups. Its state is in memory. A query is the name of a tenant. */
final class Tenants implements TypedStateMachine<Tenants.Command, String, Tenants.Tenant>, TimedStateMachine {
    /** The group that runs this state machine. */
    public static final int GROUP = 0;

    /** Changes the list of tenants. */
    public sealed interface Command {}

    /** Adds a tenant for some time, or renews its contract. */
    public record Sign(String name, long contractMs) implements Command {}

    /** Forgets a tenant. */
    public record Cancel(String name) implements Command {}

    /** Results in a tenant without a name, whose group id is unused. */
    public record NewGroupId() implements Command {}

    public record Tenant(String name, int groupId, long contractEndMs) {}

    private record Saved(int lastGroupId, TreeMap<String, Integer> groups) {}

    public static final Codecs<Command, String, Tenant> CODECS =
            new Codecs<>(JacksonCodec.of(Command.class), Codec.STRING, JacksonCodec.of(Tenant.class));

    private static final Codec<Saved> SAVED = JacksonCodec.of(Saved.class);

    private TreeMap<String, Integer> groups = new TreeMap<>();
    private int lastGroupId = GROUP;
    private Timers timers;

    @Override
    public Codecs<Command, String, Tenant> codecs() {
        return CODECS;
    }

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public Tenant apply(final Command command, final CommittedCommand entry) {
        if (command instanceof Sign sign) {
            final long endMs = Math.addExact(entry.timeMs(), sign.contractMs());
            timers.schedule(groups.computeIfAbsent(sign.name(), name -> ++lastGroupId), endMs);
            return query(sign.name());
        }
        if (command instanceof Cancel cancel) {
            final Tenant tenant = query(cancel.name());
            timers.cancel(groups.remove(cancel.name()));
            return tenant;
        }
        return new Tenant("", ++lastGroupId, 0);
    }

    @Override
    public void onTimer(final long groupId, final long expiryMs) {
        groups.values().remove((int) groupId);
    }

    @Override
    public Tenant query(final String name) {
        final Integer groupId = groups.get(name);
        if (groupId == null) {
            throw new CommandRejectedException("no such tenant: " + name);
        }
        return new Tenant(name, groupId, timers.expiryMs(groupId));
    }

    @Override
    public byte[] save() {
        return SAVED.encode(new Saved(lastGroupId, groups));
    }

    @Override
    public void load(final byte[] state) {
        final Saved saved = SAVED.decode(state);
        lastGroupId = saved.lastGroupId();
        groups = saved.groups();
    }
}
