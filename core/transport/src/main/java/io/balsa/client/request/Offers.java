package io.balsa.client.request;

/** The results of an offer that was not accepted. {@link io.balsa.client.PipelinedClient} publishes and describes them. */
public final class Offers {
    public static final long NOT_CONNECTED = -1;
    public static final long WINDOW_FULL = -2;

    private Offers() {}
}
