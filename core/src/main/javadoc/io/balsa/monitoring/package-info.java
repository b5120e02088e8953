/**
 * The metrics of a node, which an application can pass to its own monitoring system.
 *
 * <p>The name of each {@link io.balsa.monitoring.Metric} follows the conventions of Prometheus. It begins with {@code balsa_}, and ends with
 * a base unit such as {@code _seconds} or {@code _bytes}. The names of counters end with {@code _total}. A node never waits for a thread that
 * reads its metrics.
 */
package io.balsa.monitoring;
