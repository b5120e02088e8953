/**
 * The range store. Its clients are processes, too, and meet faults of their own.
 *
 * <pre>
 *   Reshaper         makes ranges split, merge and move
 *   ClientProgram    a process with Callers, which do ListWork and BankWork
 *   Journal          collects their calls, for the ListChecker, the VersionChecker and the ElleHistory
 * </pre>
 */
@NullMarked
package io.balsa.faults.ranges;

import org.jspecify.annotations.NullMarked;
