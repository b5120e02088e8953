package io.balsa.simulation.process;

/**
 * A command that a node in a separate process has applied, as the node reports it.
 *
 * @param hash hash of all commands applied so far
 */
record AppliedCommand(long index, long operationId, long hash) {
    /** Returns the report as a line of text. */
    String line() {
        return index + " " + operationId + " " + hash;
    }

    /** Parses a line. */
    static AppliedCommand of(final String line) {
        final String[] numbers = line.split(" ", -1);
        return new AppliedCommand(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), Long.parseLong(numbers[2]));
    }
}
