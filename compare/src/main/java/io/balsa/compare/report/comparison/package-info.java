/**
 * Shows a comparison in four forms: an HTML page, Markdown for a pull request, JUnit XML for a build server, and tables for the terminal.
 *
 * <pre>
 *   comparison.json    the result: {@link io.balsa.compare.comparison.ComparisonRecord}
 *   forks.ndjson       all forks: {@link io.balsa.compare.fork.ForkRecord}
 *   flames/            flame graphs as HTML or SVG, if any; their names contain the benchmark
 *     -&gt;  report/index.html    {@link io.balsa.compare.report.comparison.ComparisonPage}
 *     -&gt;  report.md            {@link io.balsa.compare.report.comparison.ComparisonMarkdown}
 *     -&gt;  junit.xml            {@link io.balsa.compare.report.comparison.ComparisonJUnit}
 *     -&gt;  standard output      {@link io.balsa.compare.report.comparison.ComparisonConsole}
 * </pre>
 *
 * <p>All forms use the texts of {@link io.balsa.compare.report.comparison.Summary} and the figures of {@code Row}, so they agree. This package judges nothing; it shows
 * the saved verdicts.
 *
 * <p>{@link io.balsa.compare.report.comparison.SoloReport} shows a run of one build, with the same drawings and no verdict.
 *
 * <p>Point charts are generated as SVG, so they can be printed and need no script. Charts with many lines use the JavaScript library uPlot.
 * Each outcome has a colour, a shape and a word, so it is also clear on paper and to colour-blind readers.
 */
@NullMarked
package io.balsa.compare.report.comparison;

import org.jspecify.annotations.NullMarked;
