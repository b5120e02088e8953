/**
 * The program of {@code scripts/ranges-faults}: real processes use the store under faults, and a checker judges what they have seen.
 *
 * <pre>
 *   FaultRun         the start, the end and the verdict
 *   FaultSchedule    strikes the HostMachines, the clients and the RoutedNetwork
 *   Reshaper         makes ranges split, merge and move
 *   ClientProgram    a process with Callers, which do ListWork and BankWork
 *   Journal          collects their calls, for the ListChecker and the ElleHistory
 * </pre>
 */
package io.balsa.ranges.faults;
