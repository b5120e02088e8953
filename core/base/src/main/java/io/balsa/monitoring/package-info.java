/**
 * Shows operators what a node does. All data moves in one direction:
 *
 * <pre>
 *   threads of the node            any other thread
 *   counters, TimeHistogram  --->  Metric  --->  MetricsText, through a MonitoringPort
 *                                          --->  a registry of the application
 * </pre>
 *
 * <p>The threads of a node only add to their own counters, without locks and without allocation. They never wait for a reader.
 * {@code io.balsa.node} lists all {@linkplain io.balsa.monitoring.Metric metrics} of a node, with their names and help texts. Each exporter
 * reads this list.
 *
 * <p>The library logs only through {@link io.balsa.monitoring.Logs}, whose loggers never wait for the output.
 *
 * <p>The names follow the conventions of Prometheus. They begin with {@code balsa_}, and end with a base unit such as {@code _seconds} or
 * {@code _bytes}. The names of counters end with {@code _total}.
 */
@NullMarked
package io.balsa.monitoring;

import org.jspecify.annotations.NullMarked;
