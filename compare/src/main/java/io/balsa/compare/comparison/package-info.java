/**
 * Runs comparisons: the forks of two arms take turns, and their times are judged and saved.
 *
 * <pre>
 *   results/comparisons/20261125T140000Z-aa-3228273/
 *     forks.ndjson        one line per fork, written when the fork ends: {@link io.balsa.compare.fork.ForkRecord}
 *     comparison.json     what is compared, in which environment, and finally the result: {@link io.balsa.compare.comparison.ComparisonRecord}
 *     builds.txt          digests of both builds; a later comparison of the same builds can continue this one
 *     classes.tsv         the changed classes, and from where the forks loaded them: {@link io.balsa.compare.build.ClassReport}
 * </pre>
 *
 * <p>The first two files exist from the start. If a comparison is killed, {@link io.balsa.compare.comparison.Judgement} can still judge the
 * forks that ran.
 *
 * <p>If a fork fails, the other forks are still judged. If they show a regression, the comparison reports it. Otherwise the comparison is
 * invalid.
 *
 * <p>A baseline is saved together with its build. That build runs again, in turns with the new build, as in a comparison of two branches.
 * The baseline's saved forks are used only if the build no longer exists.
 */
@NullMarked
package io.balsa.compare.comparison;

import org.jspecify.annotations.NullMarked;
