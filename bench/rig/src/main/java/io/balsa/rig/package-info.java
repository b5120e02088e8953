/**
 * The rig on which benchmarks and tests run real processes. It knows nothing of Balsa.
 *
 * <pre>
 *   Child      starts, asks, pauses and kills a process; a JavaProgram gives its command
 *   Disk       a file system that can fill up and lose its power
 *   Clock      moves the time of day of a process
 *   limits     confines processes to some memory, processor time and disk speed
 *   network    delays, cuts and resets links: through relays, or between network namespaces
 *   machine    runs processes and keeps their files, on this machine or over ssh
 * </pre>
 *
 * <p>No process outlives the JVM that has started it, even if that JVM is killed.
 */
@NullMarked
package io.balsa.rig;

import org.jspecify.annotations.NullMarked;
