package io.balsa.simulation.process;

import io.balsa.disk.FileDisk;
import io.balsa.node.RaftHost;
import io.balsa.simulation.groups.RangeMachine;
import java.io.IOException;
import java.util.NoSuchElementException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Like a {@link ProcessNode}, but runs a host with groups that can split. */
public final class ProcessHost {
    private ProcessHost() {}

    /** Runs a host. Each argument is a setting with its value. */
    public static void main(final String[] arguments) throws IOException {
        final RaftHost host = RaftHost.launch(ProcessNode.config(arguments), groupId -> new RangeMachine(
                        groupId,
                        new FileDisk(),
                        (index, writeId, hash) -> ProcessNode.print(new AppliedCommand(groupId, index, writeId, hash)))
                .stored());
        final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();
        final Future<?> unused =
                watch.scheduleWithFixedDelay(() -> haltAfterFailure(host), 0, 100, TimeUnit.MILLISECONDS);
        ProcessNode.awaitEndOfInput();
        watch.shutdown();
        host.close();
    }

    /** The next restart would hide a replica that has stopped. The event log has its error. */
    private static void haltAfterFailure(final RaftHost host) {
        for (final int groupId : host.groups()) {
            try {
                if (host.group(groupId).failure() != null) {
                    Runtime.getRuntime().halt(1);
                }
            } catch (final NoSuchElementException e) {
                // The replica has just moved away.
            }
        }
    }
}
