/**
 * Connects the {@linkplain io.balsa.monitoring.Metric metrics} of a node with Micrometer. {@link io.balsa.monitoring.micrometer.NodeMeters}
 * registers them.
 */
@NullMarked
package io.balsa.monitoring.micrometer;

import org.jspecify.annotations.NullMarked;
