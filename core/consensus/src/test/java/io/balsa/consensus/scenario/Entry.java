package io.balsa.consensus.scenario;

/** A log entry. Before the leader has assigned index and term, they are 0. */
record Entry(long index, long term, Payload payload) {
    @Override
    public String toString() {
        return term + "/" + index + " " + payload;
    }
}
