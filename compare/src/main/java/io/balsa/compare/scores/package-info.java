/**
 * Shows result files of JMH and HdrHistogram.
 *
 * <pre>
 *   ResultFile        recognises the format; JmhJson, JmhCsv, JmhText and HdrText read it
 *   ScoreRow          matches the scores of several files
 *   ScoreComparison   tables and warnings
 *   ScorePage         charts; Timeline draws a log over time
 *   FileReport        all of this, for a command line
 * </pre>
 */
@NullMarked
package io.balsa.compare.scores;

import org.jspecify.annotations.NullMarked;
