package io.balsa.node;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Answers each command with the id of its session, and sends the command back as an event. */
class SessionEcho implements TypedStateMachine<String, String, Long>, SessionStateMachine {
    static final Codecs<String, String, Long> CODECS = new Codecs<>(Codec.STRING, Codec.STRING, Codec.LONG);
    /** An encoded command of version 0. */
    static final byte[] COMMAND = {0, 0, 'a'};

    final Set<Long> sessions = ConcurrentHashMap.newKeySet();
    private Events events;

    @Override
    public Codecs<String, String, Long> codecs() {
        return CODECS;
    }

    @Override
    public Long apply(final String command, final CommittedCommand entry) {
        events.send(entry.sessionId(), Codec.STRING.encode(command));
        return entry.sessionId();
    }

    @Override
    public Long query(final String query) {
        return 0L;
    }

    @Override
    public void useEvents(final Events own) {
        events = own;
    }

    @Override
    public byte[] save() {
        return new byte[0];
    }

    @Override
    public void load(final byte[] state) {}

    @Override
    public void onSessionOpened(final long sessionId) {
        sessions.add(sessionId);
    }

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        sessions.remove(sessionId);
    }
}
