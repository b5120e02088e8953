package io.balsa.counters;

/** The counters. Each one is the sum over all nodes of a cluster. */
enum Counter {
    MESSAGES("messages"),
    APPENDS("messages.append"),
    APPEND_REPLIES("messages.append-reply"),
    HEARTBEATS("messages.heartbeat"),
    HEARTBEAT_REPLIES("messages.heartbeat-reply"),
    /** Bytes passed to sockets. */
    SENT_BYTES("sent.bytes"),
    /** The part of {@link #SENT_BYTES} that the socket reads directly from the memory of the log. The other bytes were encoded. */
    GATHERED_BYTES("sent.gathered-bytes"),
    /** Copies of blocks of memory by agents, see {@link CountingLoader}. */
    COPIES("copies"),
    COPIED_BYTES("copied.bytes"),
    /** Number of times an agent sleeps while it works. Such sleeps cause rare high latencies, which a mean does not show. */
    WAITS("waits"),
    WRITES("disk.writes"),
    WRITTEN_BYTES("disk.bytes"),
    /** Zeroes written into future segments. They are written twice as fast as the log grows. */
    ZEROED_BYTES("disk.zeroed-bytes"),
    SYNCS("disk.syncs"),
    /** Runs of the consensus duty cycle, including the idle runs after work. */
    CYCLES("cycles"),
    /** Simulated time from the sending of a request to its response. It shows how many steps wait for each other. */
    LATENCY_NS("latency.ns"),
    /** Heap memory allocated by agents. Not counted in scenarios that start new segments. */
    ALLOCATED_BYTES("allocated.bytes");

    private final String key;

    Counter(final String key) {
        this.key = key;
    }

    /** Returns the name of the counter in the file. */
    String key() {
        return key;
    }
}
