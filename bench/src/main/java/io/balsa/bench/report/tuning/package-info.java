/**
 * Shows the results of a search for the best settings, as tables on a terminal and as an HTML page.
 *
 * <pre>
 *   {@link io.balsa.bench.report.tuning.TuningPage}
 *     Points, ParetoPlot          results of the candidates, and the best of them
 *     EffectStrip                 an effect compared with noise
 *     TuningTables                confirmation, race, factors, settings
 *   {@link io.balsa.bench.report.tuning.TuningConsole}
 * </pre>
 */
@NullMarked
package io.balsa.bench.report.tuning;

import org.jspecify.annotations.NullMarked;
