/** Loads that run for a fixed time without a break, and report each fifth of that time. */
@NullMarked
package io.hadron.bench.sustain;

import org.jspecify.annotations.NullMarked;
