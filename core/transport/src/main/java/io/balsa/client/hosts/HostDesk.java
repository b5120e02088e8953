package io.balsa.client.hosts;

import io.balsa.access.Caller;
import io.balsa.client.ResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Answers the requests that clients send to a host itself. Threading: the gateway's thread calls it; any thread completes the futures. */
public interface HostDesk {
    /**
     * The result of a call.
     *
     * @param status {@code OK}; {@code CHANGE_REFUSED} if the caller is not entitled; {@code CHANGE_DELAYED} while another change of the group
     *     runs; {@code QUERY_FAILED} for any other failure
     * @param body a {@link HostPage}, or the reason for a failure
     */
    @SuppressWarnings("ArrayRecordComponent") // Answers are never compared.
    record Answer(ResponseStatus status, byte[] body) {
        public static Answer of(final ResponseStatus status, final String text) {
            return new Answer(status, text.getBytes(StandardCharsets.UTF_8));
        }

        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    /**
     * Starts a {@link HostCall}. The future never fails.
     *
     * @param maxBytes limit for the body of the answer
     */
    CompletableFuture<Answer> answer(Caller caller, byte[] call, int maxBytes);

    /** Returns why a group is not served although the host has a replica of it; null if the host has none. */
    @Nullable
    String whyNotServed(int groupId);

    /** What a host knows about the replica of a group on another host. It may be a few ticks old. */
    enum Presence {
        PRESENT,
        ABSENT,
        UNKNOWN
    }

    /** Returns whether another host has a replica of a group. */
    Presence presence(int hostId, int groupId);
}
