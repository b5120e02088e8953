package io.balsa.node.replica;

import io.balsa.node.replica.turn.Part;
import io.balsa.node.snapshot.SnapshotWork;

/** Gives the snapshots of a replica their turns. Threading: the loop. */
record SnapshotSteps(SnapshotWork snapshots) implements Part {
    @Override
    public void tick(final long nowNs) {
        snapshots.tick();
    }

    @Override
    public int afterApply() {
        return snapshots.doWork();
    }

    @Override
    public long quietTicks(final long nowNs) {
        return snapshots.isUnderWay() || snapshots.isPending() ? 0 : snapshots.quietTicks();
    }
}
