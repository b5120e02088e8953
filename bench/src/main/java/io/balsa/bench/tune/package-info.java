/**
 * Searches for node settings and JVM flags that work better on this machine than those of a given profile. The search then checks that the
 * improvement is statistically significant.
 *
 * <p>A <em>factor</em> is a setting or flag that the search may change, and a <em>level</em> is one of its values. A <em>candidate</em> is
 * the profile with some changes. A search has three phases: the <em>screen</em>, the <em>race</em> and the <em>confirmation</em>.
 *
 * <pre>
 *   {@link io.balsa.bench.tune.Tuner}
 *     SearchSpace, Factor, Level   the possible changes
 *     ScreenDesign, Screening      screen: the effect of each change, with a Plackett-Burman design
 *     Race                         race: combinations of the changes that helped, in rounds; significantly worse combinations drop out
 *     Confirmation                 confirmation: compares the best combination with the profile, and the profile with itself
 *       Lead                       ends the confirmation early if the lead is too small for the noise
 *     Arena                        runs trials: ClusterArena, or a simulated one in tests
 *   TuneRun                        a search on this machine
 *   TuningDirectory, ProfileWriter the result files
 * </pre>
 *
 * <p><b>A trial</b> launches nodes with a candidate's settings and empty data, in JVMs that are already warm. Only other JVM flags
 * and the confirmation get new JVMs.
 * A closed loop measures the commands per second. Last, an open loop measures p99.9 and the processor time, at a
 * rate of 30% of the profile's throughput. That throughput is measured only once, so all candidates get the same rate and do the same work.
 * Only these three figures of a trial are used. All statistical tests compare whole trials.
 *
 * <p><b>Why three phases.</b> In the screen, every trial gives information about every factor. Testing one change at a time would need six
 * times as many trials for the same certainty. But the screen cannot separate the effect of one factor from the joint effects of pairs of
 * other factors. So the screen only proposes changes. The race then compares whole combinations. The winner of a race may have won partly
 * by luck. So the winner is measured again, and only these new trials count for the verdict ({@link io.balsa.compare.verdict.Question}).
 * The speed of a machine changes over time. So the candidates of a round take turns in random order, and are compared round by round.
 *
 * <p><b>What the search never changes.</b> The search keeps the profile's {@code sync.policy}, because syncing before an answer is a
 * guarantee and not a matter of tuning. But the search does vary whether a node syncs on a separate thread or within the duty cycle. It
 * also varies whether the leader waits for its own sync. The search never changes timeouts, because a load without faults cannot show which
 * timeouts are good.
 *
 * <p>The result of a search depends only on its trials and a seed. Threading: one thread. Errors: {@link java.io.IOException} if results
 * cannot be written. A failed trial is a result and not an error.
 */
@NullMarked
package io.balsa.bench.tune;

import org.jspecify.annotations.NullMarked;
