/**
 * Measures the cost of a feature as a ratio: the same load with and without it, in turns on one
 * node.
 */
@NullMarked
package io.hadron.bench.feature;

import org.jspecify.annotations.NullMarked;
