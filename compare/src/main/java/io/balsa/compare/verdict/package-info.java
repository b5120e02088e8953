/**
 * Decides whether B is slower than A by more than a margin.
 *
 * <p><b>The question.</b> {@link io.balsa.compare.verdict.Question} contains the rule. The margin is a slowdown that the user accepts, by
 * default 5%. The answer depends on the interval for the change of the time from A to B:
 *
 * <pre>
 *                           0       margin
 *     IMPROVED     [--*--]  |         |          B is faster, and the estimate is beyond the margin
 *     EQUIVALENT         [--*--]      |          B is not slower by more than the margin
 *     EQUIVALENT            |  [-*-]  |          B may be slower, but not by more than the margin
 *     INCONCLUSIVE        [-|--*------|--]       not certain yet; the verdict says how many more forks may help
 *     REGRESSED             |  [------|-*---]    B is slower, and the estimate is beyond the margin
 *     UNSTABLE              there are too few forks, or the effect changes during the measurement
 * </pre>
 *
 * <p><b>The error rates.</b> If the code is identical, the probability that any benchmark is reported as slower is at most 3%. If the
 * code is slower by more than the margin, it passes as rarely. Both rates cover all checks of the stopping rule. With many benchmarks,
 * {@link io.balsa.compare.verdict.Gate} uses Holm's adjustment so that the limit for identical code still holds. If a comparison is
 * continued, it is judged again. Each judgement is called a look, and has half the error rate of the previous look. The total error rate of
 * all looks is at most twice that of the first.
 *
 * <p><b>The interval.</b> Each fork is one measurement. Iterations in one JVM share its compiled code and its heap, so they are not independent.
 * See Georges, Buytaert, Eeckhout 2007, "Statistically rigorous Java performance evaluation", and Kalibera and Jones 2013, "Rigorous
 * benchmarking in reasonable time".
 *
 * <p>Two forks, one of each arm, form a pair ({@link io.balsa.compare.verdict.ForkPairs}). Both JVMs stay alive and take turns: they run
 * one at a time, in random order. Each pair gives one number, the logarithm of the ratio of its two times. On a shared
 * machine, other processes, heat and drift change the times far more than a typical regression does. But these disturbances affect both
 * forks of a pair. The remaining noise is equally likely to slow down either arm, because the order is random. So with identical code, the
 * logarithm is positive or negative with equal probability. {@link io.balsa.compare.verdict.SignedRank} needs no other assumption. Because
 * it uses ranks, a single extreme fork has little influence. Few pairs need Student's t instead, which assumes roughly normal ratios.
 * No fork is removed; outliers are only labelled
 * ({@link io.balsa.compare.verdict.Outliers}).
 *
 * <p><b>The compared values.</b> A {@link io.balsa.compare.verdict.Quantity} is compared. This is processor time if both arms keep the
 * processor busy and JMH's scores do not clearly disagree, and otherwise wall time
 * ({@link io.balsa.compare.verdict.Metric}). For benchmarks that time single operations, the
 * {@link io.balsa.compare.verdict.Percentile percentiles} are compared, too. All quantities use the same test; percentiles have wider
 * margins. A remark names the benchmarks whose threads have begun to sleep
 * ({@link io.balsa.compare.verdict.Sleeps}).
 *
 * <p><b>The number of forks.</b> Some benchmarks vary much more than others. The {@link io.balsa.compare.verdict.StoppingRule} ends a
 * benchmark, and the remaining time goes to the others. {@link io.balsa.compare.verdict.ForkLengths} chooses the length of each fork, and
 * {@link io.balsa.compare.verdict.LateTurns} checks that a longer life would not change the answer.
 *
 * <p><b>The bias of turns.</b> {@link io.balsa.compare.verdict.Undisturbed} checks each verdict against runs of each build alone.
 *
 * <p><b>Saved baselines.</b> If the build of a baseline no longer exists, its saved forks are used. They form no pairs with the new forks,
 * and the speed of the machine may have changed since they ran. The interval of {@link io.balsa.compare.verdict.RankSum} is therefore
 * widened by the usual difference between sessions of identical code ({@link io.balsa.compare.verdict.SessionSpread}). A session is a
 * measurement of one commit at one time. A comparison with saved forks has a margin of at least 10%, so it finds only large changes.
 *
 * <p><b>Checks.</b> Tests measure the error rates on simulated noisy machines. {@link io.balsa.compare.verdict.Replay} measures them on
 * recorded forks, and shows how often a slowdown of a given size is found.
 *
 * <p>The tests and intervals are described in Hollander, Wolfe, Chicken, "Nonparametric Statistical Methods". Apache Commons Statistics
 * calculates ranks, p-values and quantiles. The other calculations are tested against published values.
 *
 * <p>All functions are pure. Threading: no shared state. Errors: {@link java.lang.IllegalArgumentException} for forks that no comparison
 * can produce.
 */
@NullMarked
package io.balsa.compare.verdict;

import org.jspecify.annotations.NullMarked;
