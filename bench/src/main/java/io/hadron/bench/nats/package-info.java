/**
 * The load drivers for NATS. They need jnats, which is fetched only for a comparison: the
 * distribution does not contain that library.
 */
@NullMarked
package io.hadron.bench.nats;

import org.jspecify.annotations.NullMarked;
