package io.balsa.faults.registers;

/**
 * A command that a node in a separate process has applied, as the node reports it.
 *
 * @param operationId 0 for a split, or if another group has the register
 * @param hash hash of all commands applied so far
 */
record AppliedCommand(int groupId, long index, long operationId, long hash) {
    /** Returns the report as a line of text. */
    String line() {
        return groupId + " " + index + " " + operationId + " " + hash;
    }

    /** Parses a line. */
    static AppliedCommand of(final String line) {
        final String[] numbers = line.split(" ", -1);
        return new AppliedCommand(
                Integer.parseInt(numbers[0]),
                Long.parseLong(numbers[1]),
                Long.parseLong(numbers[2]),
                Long.parseLong(numbers[3]));
    }
}
