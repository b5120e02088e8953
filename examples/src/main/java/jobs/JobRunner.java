package jobs;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.node.LeadershipListener;
import io.balsa.node.RaftNode;
import io.balsa.typed.TypedClient;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;

/**
 * Runs the jobs that are due, on the leader.
 *
 * <p>A job is removed after it has run. If it throws an exception, it is repeated. If the node fails before the removal, the next
 * leader repeats the job. So a job must have the same effect if it is repeated; a system that the job calls can recognise the repeat by the
 * job's id.
 */
public final class JobRunner extends TimerTask implements LeadershipListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(JobRunner.class.getName());
    private static final int PAUSE_MS = 50;

    private final TypedClient<Jobs.Command, Jobs.State, List<Jobs.Job>> client;
    private final Consumer<Jobs.Job> work;
    private final Timer timer = new Timer("jobs", true);
    private volatile boolean isLeading;

    /** Starts to run jobs as soon as the node leads. */
    public JobRunner(final RaftNode node, final Consumer<Jobs.Job> work) {
        this.work = work;
        client = new TypedClient<>(BalsaClient.of(node), Jobs.CODECS);
        timer.schedule(this, PAUSE_MS, PAUSE_MS);
        node.addLeadershipListener(this);
    }

    @Override
    public void onLeading(final long term) {
        isLeading = true;
    }

    @Override
    public void onFollowing() {
        isLeading = false;
    }

    @Override
    public void run() {
        try {
            if (isLeading) {
                client.query(Jobs.State.DUE).forEach(this::runJob);
            }
        } catch (final ClientException e) {
            // There is no leader at the moment, or another node leads. The job stays due until a leader removes it.
        }
    }

    private void runJob(final Jobs.Job job) {
        if (!isLeading) {
            return;
        }
        try {
            work.accept(job);
        } catch (final RuntimeException e) {
            LOG.log(Level.WARNING, "job failed: id=" + job.id() + "; it will be repeated", e);
            return;
        }
        client.command(new Jobs.Remove(job.id()));
    }

    @Override
    public void close() {
        timer.cancel();
        client.close();
    }
}
