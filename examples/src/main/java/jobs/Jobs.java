package jobs;

import com.fasterxml.jackson.core.type.TypeReference;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import io.balsa.typed.codecs.JacksonCodec;
import java.util.List;
import java.util.TreeMap;

/** Jobs that wait for their time, and jobs that are due. The timers are replicated, so all nodes agree on when a job is due. */
public final class Jobs implements TypedStateMachine<Jobs.Command, Jobs.State, List<Jobs.Job>>, TimedStateMachine {
    /** Adds or removes a job. The result is the job. */
    public sealed interface Command {}

    /** Adds a job that is due after a delay. */
    public record Add(String name, long delayMs) implements Command {}

    /** Removes a job, because it is done or no longer wanted. */
    public record Remove(long id) implements Command {}

    /** The state of a job. As a query, it returns all jobs in this state. */
    public enum State {
        WAITING,
        DUE
    }

    /** A job. Its id is the log index of the command that added it. */
    public record Job(long id, String name, State state) {}

    /** What the nodes and their clients share. */
    public static final Codecs<Command, State, List<Job>> CODECS = new Codecs<>(
            JacksonCodec.of(Command.class), JacksonCodec.of(State.class), JacksonCodec.of(new TypeReference<>() {}));

    private static final Codec<TreeMap<Long, Job>> SAVED = JacksonCodec.of(new TypeReference<>() {});

    private TreeMap<Long, Job> jobs = new TreeMap<>();
    private Timers timers;

    @Override
    public Codecs<Command, State, List<Job>> codecs() {
        return CODECS;
    }

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public List<Job> apply(final Command command, final CommittedCommand entry) {
        if (command instanceof Add add) {
            final Job job = new Job(entry.index(), add.name(), State.WAITING);
            timers.schedule(job.id(), entry.timeMs() + add.delayMs());
            jobs.put(job.id(), job);
            return List.of(job);
        }
        final long id = ((Remove) command).id();
        final Job removed = jobs.remove(id);
        if (removed == null) {
            throw new CommandRejectedException("no such job: " + id);
        }
        timers.cancel(id);
        return List.of(removed);
    }

    @Override
    public void onTimer(final long id, final long expiryMs) {
        jobs.computeIfPresent(id, (key, job) -> new Job(id, job.name(), State.DUE));
    }

    @Override
    public List<Job> query(final State state) {
        return jobs.values().stream().filter(job -> job.state() == state).toList();
    }

    @Override
    public byte[] save() {
        return SAVED.encode(jobs);
    }

    @Override
    public void load(final byte[] state) {
        jobs = SAVED.decode(state);
    }
}
