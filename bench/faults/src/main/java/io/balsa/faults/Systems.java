package io.balsa.faults;

import io.balsa.faults.etcd.EtcdSubject;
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
    NODE,
    HOSTS,
    ETCD,
    RANGES;

    /** One fault strikes at a time, and the others must be able to go on. */
    static final int LEAST_VOTERS = 3;

    /** Runs this system with its files in a folder, and prints the progress. */
    void run(
            final Path folder,
            final long seed,
            final int voters,
            final boolean isPrivileged,
            final Duration time,
            final Path history)
            throws IOException {
        // With a further host, replicas can move.
        try (Site site = new Site(folder, seed, voters + (this == HOSTS || this == RANGES ? 1 : 0), isPrivileged)) {
            final Subject subject =
                    switch (this) {
                        case NODE -> new NodeSubject(site);
                        // So both ways of moving replicas have their runs.
                        case HOSTS -> new HostsSubject(site, isPrivileged);
                        case ETCD -> new EtcdSubject(site);
                        case RANGES -> new RangesSubject(site);
                    };
            new FaultRun(site, subject, System.out::println).run(time, history);
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
