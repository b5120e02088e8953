package jobs;

import com.fasterxml.jackson.core.type.TypeReference;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import io.balsa.typed.codecs.JacksonCodec;
import java.util.List;
import java.util.TreeMap;

/** Jobs that wait for their time, and jobs that are due. When a job is removed, the client that added it gets the job as an event. */
public final class Jobs
        implements TypedStateMachine<Jobs.Command, Jobs.State, List<Jobs.Job>>, TimedStateMachine, SessionStateMachine {
    /** Adds or removes a job. The result is the job. */
    public sealed interface Command {}

    /** Adds a job that is due after a delay. */
    public record Add(String name, long delayMs) implements Command {}

    /** Removes a job, because it is done or no longer wanted. */
    public record Remove(long id) implements Command {}

    /** The state of a job. A query names a state and returns the oldest jobs in it: at most 50, so that they fit into a response. */
    public enum State {
        WAITING,
        DUE
    }

    /** A job. Its id is the log index of the command that added it. */
    public record Job(long id, String name, long sessionId, State state) {}

    /** The codecs that both the nodes and their clients use. */
    public static final Codecs<Command, State, List<Job>> CODECS = new Codecs<>(
            JacksonCodec.of(Command.class), JacksonCodec.of(State.class), JacksonCodec.of(new TypeReference<>() {}));

    /** Reads and writes events. */
    public static final Codec<Job> EVENT = JacksonCodec.of(Job.class);

    private static final Codec<TreeMap<Long, Job>> SAVED = JacksonCodec.of(new TypeReference<>() {});

    private TreeMap<Long, Job> jobs = new TreeMap<>();
    private Timers timers;
    private Events events;

    @Override
    public Codecs<Command, State, List<Job>> codecs() {
        return CODECS;
    }

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public void useEvents(final Events newEvents) {
        events = newEvents;
    }

    @Override
    public void onSessionOpened(final long sessionId) {}

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {}

    @Override
    public List<Job> apply(final Command command, final CommittedCommand entry) {
        if (command instanceof Add add) {
            if (add.name().length() > 100) {
                throw new CommandRejectedException("a name has at most 100 characters");
            }
            final Job job = new Job(entry.index(), add.name(), entry.sessionId(), State.WAITING);
            timers.schedule(job.id(), Math.addExact(entry.timeMs(), add.delayMs()));
            jobs.put(job.id(), job);
            return List.of(job);
        }
        final long id = ((Remove) command).id();
        final Job removed = jobs.remove(id);
        if (removed == null) {
            throw new CommandRejectedException("no such job: " + id);
        }
        timers.cancel(id);
        events.send(removed.sessionId(), EVENT.encode(removed));
        return List.of(removed);
    }

    @Override
    public void onTimer(final long id, final long expiryMs) {
        jobs.computeIfPresent(id, (key, job) -> new Job(id, job.name(), job.sessionId(), State.DUE));
    }

    @Override
    public List<Job> query(final State state) {
        return jobs.values().stream()
                .filter(job -> job.state() == state)
                .limit(50)
                .toList();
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
