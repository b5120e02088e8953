package io.balsa.faults;

import io.balsa.faults.etcd.EtcdSubject;
import io.balsa.faults.hard.Conditions;
import io.balsa.faults.ranges.RangesSubject;
import io.balsa.faults.registers.HostsSubject;
import io.balsa.faults.registers.NodeSubject;
import io.balsa.faults.run.FaultRun;
import io.balsa.faults.run.Site;
import io.balsa.faults.run.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/** What a run can test. */
enum Systems {
    NODE(Conditions.SERVICE),
    HOSTS(Conditions.SERVICE),
    ETCD(Conditions.STORE),
    RANGES(Conditions.RANGE_STORE);

    /** What a system must bear. */
    enum Harshness {
        /** The faults that need no root. */
        UNPRIVILEGED,
        ALL_FAULTS,
        /** All faults, and the {@link Conditions}. */
        HARD
    }

    /** One fault strikes at a time, and the others must be able to go on. */
    static final int LEAST_VOTERS = 3;

    private final Conditions conditions;

    Systems(final Conditions conditions) {
        this.conditions = conditions;
    }

    boolean hasHosts() {
        return this == HOSTS || this == RANGES;
    }

    /** Runs this system with its files in a folder, and prints the progress. */
    void run(
            final Path folder,
            final long seed,
            final int voters,
            final Harshness harshness,
            final boolean hasPlacement,
            final Duration time,
            final Path history)
            throws IOException {
        final boolean isPrivileged = harshness != Harshness.UNPRIVILEGED;
        // With a further host, replicas can move.
        final int servers = voters + (hasHosts() ? 1 : 0);
        try (Site site =
                new Site(folder, seed, servers, isPrivileged, harshness == Harshness.HARD ? conditions : null)) {
            final Subject subject = switch (this) {
                case NODE -> new NodeSubject(site);
                case HOSTS -> new HostsSubject(site, hasPlacement);
                case ETCD -> new EtcdSubject(site);
                case RANGES -> new RangesSubject(site, hasPlacement);
            };
            new FaultRun(site, subject, System.out::println).run(time, history);
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
