package io.balsa.rocksdb.upgrade;

import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.rocksdb.StateReader;
import io.balsa.rocksdb.TypedRocksStateMachine;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.codecs.JacksonCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The job queues of one tenant. A job that is taken stays hidden until it is finished, or until its time is up. A query is a key, and returns
 * a page of the rows from that key on. All rows are text:
 *
 * <pre>
 *   hidden/ID               the queue of a hidden job; the job's timer has the same id
 *   last                    the highest id of a job
 *   moved/QUEUE             the group that has the queue now
 *   queue/QUEUE/job/ID      a job
 *   queue/QUEUE/ready/R/ID  a job that can be taken; R sorts urgent jobs first
 *   worker/SESSION          a client that gets the name of a queue whenever a job becomes ready there
 * </pre>
 */
final class Queues extends TypedRocksStateMachine<Queues.Command, String, Queues.Result>
        implements TimedStateMachine, SessionStateMachine {
    /** Changes the queues. */
    public sealed interface Command {}

    /** A command for one queue. It results in {@link Moved} if another group has that queue. */
    public sealed interface ForQueue extends Command {
        String queue();
    }

    /** Adds a job. Urgent jobs came with command version 1. */
    public record Add(String queue, String text, boolean isUrgent) implements ForQueue {}

    /** Hides the first job, and results in that job. Results in {@link Nothing} if no job is ready. */
    public record Take(String queue, long hiddenMs) implements ForQueue {}

    /** Deletes a job, unless its time was up. */
    public record Finish(String queue, long id, int attempt) implements ForQueue {}

    /** Hands a queue with its timers to a new group. */
    public record Move(String queue, int groupId) implements ForQueue {}

    /** Asks for events. */
    public record Listen() implements Command {}

    /** The answer to a command or a query. */
    public sealed interface Result {}

    public record Job(long id, String text, boolean isUrgent, int attempt) implements Result {}

    public record Nothing() implements Result {}

    public record Moved(int groupId) implements Result {}

    public record Page(TreeMap<String, String> rows) implements Result {}

    public static final Codecs<Command, String, Result> CODECS = new Codecs<>(
                    JacksonCodec.of(Command.class), Codec.STRING, JacksonCodec.of(Result.class))
            .needing(command -> command instanceof Add add && add.isUrgent() ? 1 : 0);

    private static final Codec<Job> JOB = JacksonCodec.of(Job.class);
    private static final byte[] LAST = bytes("last");

    /** Creates the queues of a group on a host. */
    public Queues(final SharedDatabase database, final int groupId) {
        super(database, groupId);
    }

    /** Creates queues with a database of their own, for a single node or the test kit. They cannot be moved. */
    public Queues() {
        super(8 << 20);
    }

    @Override
    public Codecs<Command, String, Result> codecs() {
        return CODECS;
    }

    @Override
    public int commandVersion() {
        return 1;
    }

    @Override
    protected Result apply(final Command command, final CommittedCommand entry, final Batch batch) {
        if (!(command instanceof ForQueue forQueue)) {
            batch.put(bytes("worker/" + entry.sessionId()), new byte[0]);
            return new Nothing();
        }
        require(forQueue.queue().matches("[a-z0-9]{1,40}"), "not a name for a queue: " + forQueue.queue());
        final byte[] moved = batch.get(bytes("moved/" + forQueue.queue()));
        if (moved != null) {
            return new Moved((int) number(moved));
        } else if (command instanceof Add add) {
            final long id = number(batch.get(LAST)) + 1;
            batch.put(LAST, bytes(id));
            return offer(add.queue(), new Job(id, add.text(), add.isUrgent(), 0), batch);
        } else if (command instanceof Take take) {
            return take(take.queue(), Math.addExact(entry.timeMs(), take.hiddenMs()), batch);
        }
        return command instanceof Finish finish ? finish(finish, batch) : move((Move) command, batch);
    }

    @Override
    protected void onTimer(final long id, final long expiryMs, final Batch batch) {
        final String queue = text(batch.get(hiddenKey(id)));
        batch.delete(hiddenKey(id));
        offer(queue, JOB.decode(batch.get(jobKey(queue, id))), batch);
    }

    @Override
    protected void onSessionClosed(final long sessionId, final SessionEnd reason, final Batch batch) {
        batch.delete(bytes("worker/" + sessionId));
    }

    @Override
    protected Result query(final String from, final StateReader state) {
        final TreeMap<String, String> rows = new TreeMap<>();
        state.scan(bytes(from), null, 100).forEach(row -> rows.put(text(row.getKey()), text(row.getValue())));
        return new Page(rows);
    }

    @Override
    protected boolean isSlow(final String from) {
        return true;
    }

    private static Job offer(final String queue, final Job job, final Batch batch) {
        batch.put(jobKey(queue, job.id()), JOB.encode(job));
        batch.put(
                bytes("queue/" + queue + "/ready/" + (job.isUrgent() ? "0/" : "1/") + padded(job.id())),
                bytes(job.id()));
        under("worker", Integer.MAX_VALUE, batch).forEach(row -> batch.send(idOf(row), bytes(queue)));
        return job;
    }

    private static Result take(final String queue, final long untilMs, final Batch batch) {
        final List<Map.Entry<byte[], byte[]>> first = under("queue/" + queue + "/ready", 1, batch);
        if (first.isEmpty()) {
            return new Nothing();
        }
        final Job ready = JOB.decode(batch.get(jobKey(queue, idOf(first.get(0)))));
        final Job taken = new Job(ready.id(), ready.text(), ready.isUrgent(), ready.attempt() + 1);
        batch.delete(first.get(0).getKey());
        batch.put(jobKey(queue, taken.id()), JOB.encode(taken));
        batch.put(hiddenKey(taken.id()), bytes(queue));
        batch.schedule(taken.id(), untilMs);
        return taken;
    }

    private static Result finish(final Finish finish, final Batch batch) {
        final byte[] job = batch.get(jobKey(finish.queue(), finish.id()));
        require(
                job != null
                        && batch.get(hiddenKey(finish.id())) != null
                        && JOB.decode(job).attempt() == finish.attempt(),
                "the job is not yours: " + finish.id());
        batch.delete(jobKey(finish.queue(), finish.id()));
        batch.delete(hiddenKey(finish.id()));
        batch.cancel(finish.id());
        return new Nothing();
    }

    private static Result move(final Move move, final Batch batch) {
        final List<Map.Entry<byte[], byte[]>> extra = new ArrayList<>(under("hidden", Integer.MAX_VALUE, batch));
        extra.removeIf(row -> !text(row.getValue()).equals(move.queue()));
        extra.forEach(row -> batch.delete(row.getKey()));
        final long[] timers = extra.stream().mapToLong(Queues::idOf).toArray();
        extra.add(Map.entry(LAST, bytes(number(batch.get(LAST)))));
        batch.split(
                move.groupId(),
                bytes("queue/" + move.queue() + "/"),
                bytes("queue/" + move.queue() + "0"),
                extra,
                timers);
        batch.put(bytes("moved/" + move.queue()), bytes(move.groupId()));
        return new Moved(move.groupId());
    }

    /** Returns the first rows whose keys begin with a path and a slash. The character after the slash is the digit 0. */
    private static List<Map.Entry<byte[], byte[]>> under(final String path, final int limit, final StateReader state) {
        return state.scan(bytes(path + "/"), bytes(path + "0"), limit);
    }

    private static byte[] jobKey(final String queue, final long id) {
        return bytes("queue/" + queue + "/job/" + padded(id));
    }

    private static byte[] hiddenKey(final long id) {
        return bytes("hidden/" + padded(id));
    }

    private static long idOf(final Map.Entry<byte[], byte[]> row) {
        final String key = text(row.getKey());
        return Long.parseLong(key.substring(key.lastIndexOf('/') + 1));
    }

    private static String padded(final long id) {
        return String.format(Locale.ROOT, "%012d", id);
    }

    private static long number(final byte[] value) {
        return value == null ? 0 : Long.parseLong(text(value));
    }

    private static byte[] bytes(final Object value) {
        return Codec.STRING.encode(value.toString());
    }

    private static String text(final byte[] value) {
        return Codec.STRING.decode(value);
    }

    private static void require(final boolean condition, final String reason) {
        if (!condition) {
            throw new CommandRejectedException(reason);
        }
    }
}
