/**
 * Runs a whole cluster in one thread, under random faults: the real state machines and drivers, on
 * a simulated clock, disk, network and cluster controller. A seed that breaks a promise can be
 * replayed exactly.
 */
@NullMarked
package io.hadron.simulation;

import org.jspecify.annotations.NullMarked;
