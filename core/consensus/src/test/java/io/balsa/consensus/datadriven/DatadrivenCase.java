package io.balsa.consensus.datadriven;

import java.util.List;

/**
 * A directive of a conformance file with its expected answer.
 *
 * @param position file and line, for messages
 * @param command name of the directive
 * @param arguments arguments in order
 * @param input lines between the directive and the rule, joined
 * @param expected lines of the answer, joined
 */
public record DatadrivenCase(String position, String command, List<Argument> arguments, String input, String expected) {

    /**
     * An argument: {@code key}, {@code key=value} or {@code key=(value,value)}.
     *
     * @param values empty for a key without a value
     */
    public record Argument(String key, List<String> values) {}

    /** Returns whether the directive has an argument with this name. */
    public boolean has(final String key) {
        return arguments.stream().anyMatch(argument -> argument.key().equals(key));
    }

    /** Returns the values of an argument, or an empty list if there is no such argument. */
    public List<String> values(final String key) {
        return arguments.stream()
                .filter(argument -> argument.key().equals(key))
                .findFirst()
                .map(Argument::values)
                .orElse(List.of());
    }

    @Override
    public String toString() {
        return position + " " + command;
    }
}
