/**
 * The command {@code bench page}: measures the rows of the page of benchmarks, keeps the results in
 * a file, and draws page, chart and the figures of the README from that file.
 */
@NullMarked
package io.hadron.bench.page;

import org.jspecify.annotations.NullMarked;
