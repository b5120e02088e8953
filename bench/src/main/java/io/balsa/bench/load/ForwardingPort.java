package io.balsa.bench.load;

/** A port that sends through another one, and sees its answers first. Threading: see {@link CommandPort}. */
public abstract class ForwardingPort implements CommandPort, CommandPort.AnswerHandler {
    /** The other port. */
    protected final CommandPort port;

    /** The handler of the current poll, to which a subclass passes each answer. */
    protected AnswerHandler handler = (_, _) -> {};

    /** Wraps a port. */
    protected ForwardingPort(final CommandPort port) {
        this.port = port;
    }

    @Override
    public void begin() {
        port.begin();
    }

    @Override
    public final void poll(final AnswerHandler answers, final long maxWaitNs) {
        handler = answers;
        port.poll(this, maxWaitNs);
    }

    @Override
    public final void wakeup() {
        port.wakeup();
    }
}
