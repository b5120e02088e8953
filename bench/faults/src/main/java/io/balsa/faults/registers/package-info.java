/** Nodes and hosts that hold registers. The checkers are those of the simulator. Each start of a server has other settings. */
@NullMarked
package io.balsa.faults.registers;

import org.jspecify.annotations.NullMarked;
