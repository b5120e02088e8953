/**
 * Stores all measured figures by commit, and finds the commits that changed them.
 *
 * <pre>
 *   forks  -&gt;  {@link io.balsa.compare.history.ForkFigures}  -&gt;  history.ndjson          -&gt;  {@link io.balsa.compare.history.MetricHistory}
 *                                one line per measurement      one row per metric
 * </pre>
 *
 * <p>The same file can also hold figures of other measurements, see {@link io.balsa.compare.history.Figure}.
 *
 * <p>One line of the file contains all figures of a measurement, so a measurement is stored completely or not at all. A row is the history
 * of one metric. Each machine and each JVM has its own rows.
 *
 * <p><b>Finding the commit.</b> The speed of a machine differs from day to day. So a commit is blamed for a change only if it was compared
 * directly with another commit. {@link io.balsa.compare.history.CommitChain} links the results of these comparisons. Such direct
 * comparisons do not depend on changes in the machine's speed. A commit is blamed only if the change exceeds the margin, in either
 * direction. A difference that its own comparison did not call a change proves nothing here either. The change must also be significant after Holm's adjustment over all figures.
 * If the code did not change, the probability that any commit is blamed is at most 5%. {@code BlameTest} checks this. A commit is compared
 * only with its ancestors, never with another branch ({@link io.balsa.compare.history.Ancestry}).
 *
 * <p>A run of the whole benchmark suite measures only one commit. Between such runs, a change is reported only if it exceeds 10% and lasts for
 * at least three runs. No commit is blamed for that change.
 */
@NullMarked
package io.balsa.compare.history;

import org.jspecify.annotations.NullMarked;
