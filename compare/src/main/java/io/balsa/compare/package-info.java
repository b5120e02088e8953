/**
 * Compares two builds of a JMH project: is the new one slower?
 *
 * <pre>
 *   comparison/      runs a comparison from its first fork to its verdicts
 *     fork/          runs benchmarks in separate JVMs that take turns
 *     verdict/       decides whether a benchmark is slower
 *   build/           builds commits, and keeps the builds
 *   flames/          draws flame graphs, also of the difference between two builds
 *   maven/           the Maven plugin
 *   history/         stores every measured value, by commit
 *   report/          writes tables and pages
 *   scores/          reads and shows result files of JMH and HdrHistogram
 *     environment/, result/, platform/   the machine, JSON files, git and processes
 * </pre>
 *
 * <p>These terms appear in all packages:
 *
 * <ul>
 *   <li>A <b>fork</b> is one run of a benchmark in its own JVM.
 *   <li>An <b>arm</b> is one side of a comparison. Arm B, the new build, is compared with arm A.
 *   <li>In a <b>block</b>, each arm runs each benchmark once.
 *   <li>The <b>margin</b> is the slowdown that the user accepts.
 * </ul>
 *
 * <p>This module works for any JMH project. It does not depend on Balsa.
 */
@NullMarked
package io.balsa.compare;

import org.jspecify.annotations.NullMarked;
