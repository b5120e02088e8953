package io.balsa.ranges.client;

import io.balsa.ranges.Snapshot;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Id;
import java.util.List;
import java.util.function.BiConsumer;

/** Shows the simulation under which id a client commits its attempts, and pins a snapshot. */
public final class Attempts {
    private Attempts() {}

    public static Id pinOf(final Snapshot snapshot) {
        return ((PinnedSnapshot) snapshot).pin;
    }

    public static void watch(final StoreClient client, final BiConsumer<Id, List<? extends Transaction>> onSent) {
        client.convoys.observer = (id, members) ->
                onSent.accept(id, members.stream().map(member -> member.attempt).toList());
    }
}
