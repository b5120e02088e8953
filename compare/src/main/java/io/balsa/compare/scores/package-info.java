/**
 * Shows result files of JMH and HdrHistogram.
 *
 * <pre>
 *   ResultFile        recognises the format; JmhJson, JmhCsv, JmhText and HdrText read it
 *   ScoreRow          matches the scores of several files
 *   ScoreComparison   tables and warnings
 *   ScorePage         charts
 * </pre>
 */
@NullMarked
package io.balsa.compare.scores;

import org.jspecify.annotations.NullMarked;
