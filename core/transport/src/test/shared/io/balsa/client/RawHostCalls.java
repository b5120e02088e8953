package io.balsa.client;

import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;

/** Sends single calls that {@link HostAdmin} would not send. */
public final class RawHostCalls {
    private RawHostCalls() {}

    public static void send(final ClientConfig config, final int hostId, final HostCall call) {
        send(config, hostId, call.frame());
    }

    public static void send(final ClientConfig config, final int hostId, final CallFrame call) {
        try (HostCalls calls = new HostCalls(config)) {
            calls.send(calls.survey(0, 0), hostId, call.encode(), () -> {});
        }
    }
}
