/** Renders the reproduced election times as tables, a page and Markdown, and explains how they differ from the published times. */
@NullMarked
package io.balsa.bench.report.election;

import org.jspecify.annotations.NullMarked;
