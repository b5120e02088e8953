package io.balsa.monitoring;

import java.util.function.DoubleSupplier;

/**
 * A measured value of a node, with its name and a help text for operators. Exporters read these values.
 *
 * <p>Threading: any thread may read the value. Each read returns the current value.
 */
public sealed interface Metric {
    /** Returns the name, for example {@code balsa_commands_total}. */
    String name();

    /** Returns one or two sentences that explain the value to an operator. */
    String help();

    /**
     * A total that only increases, until the node restarts.
     *
     * @param name name, which ends with {@code _total}
     * @param help explanation for an operator
     * @param value returns the current total
     */
    record Counter(String name, String help, DoubleSupplier value) implements Metric {}

    /**
     * A value that can increase and decrease.
     *
     * @param name name
     * @param help explanation for an operator
     * @param value returns the current value
     */
    record Gauge(String name, String help, DoubleSupplier value) implements Metric {}

    /**
     * A histogram of durations.
     *
     * @param name name, which ends with {@code _seconds}
     * @param help explanation for an operator
     * @param histogram contains the times
     */
    record Times(String name, String help, TimeHistogram histogram) implements Metric {}
}
