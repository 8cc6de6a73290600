/**
 * Simulated clients. They handle lost replies as real clients do, and record everything they see.
 */
@NullMarked
package io.hadron.simulation.client;

import org.jspecify.annotations.NullMarked;
