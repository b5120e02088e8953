/** A simulated cluster: its machines, their processes and disks, its clients and its operator. */
@NullMarked
package io.balsa.simulation.cluster;

import org.jspecify.annotations.NullMarked;
