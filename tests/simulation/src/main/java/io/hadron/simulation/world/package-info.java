/**
 * The environment of the simulated processes: time, random numbers, crashes, network faults and
 * disk faults.
 */
@NullMarked
package io.hadron.simulation.world;

import org.jspecify.annotations.NullMarked;
