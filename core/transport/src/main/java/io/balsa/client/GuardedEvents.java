package io.balsa.client;

import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.Logs;
import org.agrona.DirectBuffer;

/** Keeps the exceptions of an event handler away from the client's thread, which also serves other callers and groups. */
record GuardedEvents(EventHandler handler, int groupId) implements EventHandler {
    private static final System.Logger LOGGER = Logs.named("io.balsa.client.BalsaClient");

    /** Returns the same settings with a guarded handler. */
    static ClientConfig in(final ClientConfig config) {
        final EventHandler handler = config.eventHandler();
        return handler == null
                ? config
                : new ClientConfig(config, config.groupId(), new GuardedEvents(handler, config.groupId()));
    }

    @Override
    public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
        try {
            handler.onEvent(number, buffer, offset, length);
        } catch (final Throwable e) {
            report("onEvent, number=" + number, e);
            onEventsMissed(number, number);
        }
    }

    @Override
    public void onEventsMissed(final long firstNumber, final long lastNumber) {
        try {
            handler.onEventsMissed(firstNumber, lastNumber);
        } catch (final Throwable e) {
            report("onEventsMissed", e);
        }
    }

    @Override
    public void onSessionLost() {
        try {
            handler.onSessionLost();
        } catch (final Throwable e) {
            report("onSessionLost", e);
        }
    }

    private void report(final String method, final Throwable thrown) {
        Callbacks.report(
                LOGGER,
                "an event handler",
                "groupId=" + groupId + ", method=" + method + "; the client continues",
                thrown);
    }
}
