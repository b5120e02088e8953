package locks;

import com.fasterxml.jackson.core.type.TypeReference;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import io.balsa.typed.codecs.JacksonCodec;
import java.util.TreeMap;

/** A command takes or renews the named lock, and returns its fencing token, or 0 if another client has it. A query returns the current token. */
public final class Locks implements TypedStateMachine<String, String, Long>, TimedStateMachine, SessionStateMachine {
    /** A client loses its locks after this time without a command. */
    public static final long SILENCE_MS = 10_000;

    /** The codecs that both the nodes and their clients use. */
    public static final Codecs<String, String, Long> CODECS = new Codecs<>(Codec.STRING, Codec.STRING, Codec.LONG);

    /** The client that has a lock. A later holder has a higher token. */
    public record Holder(long sessionId, long token) {}

    private static final Codec<TreeMap<String, Holder>> SAVED = JacksonCodec.of(new TypeReference<>() {});

    private TreeMap<String, Holder> locks = new TreeMap<>();
    private Timers timers;

    @Override
    public Codecs<String, String, Long> codecs() {
        return CODECS;
    }

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public Long apply(final String name, final CommittedCommand entry) {
        timers.schedule(entry.sessionId(), entry.timeMs() + SILENCE_MS);
        final Holder holder = locks.computeIfAbsent(name, free -> new Holder(entry.sessionId(), entry.index()));
        return holder.sessionId() == entry.sessionId() ? holder.token() : 0;
    }

    @Override
    public void onTimer(final long sessionId, final long expiryMs) {
        release(sessionId);
    }

    @Override
    public void onSessionOpened(final long sessionId) {}

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        release(sessionId);
    }

    private void release(final long sessionId) {
        timers.cancel(sessionId);
        locks.values().removeIf(holder -> holder.sessionId() == sessionId);
    }

    @Override
    public Long query(final String name) {
        final Holder holder = locks.get(name);
        return holder == null ? 0 : holder.token();
    }

    @Override
    public byte[] save() {
        return SAVED.encode(locks);
    }

    @Override
    public void load(final byte[] state) {
        locks = SAVED.decode(state);
    }
}
