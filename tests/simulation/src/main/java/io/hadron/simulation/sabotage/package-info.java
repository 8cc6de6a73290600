/**
 * Planted bugs, to prove that the simulation finds them. Each is placed between a driver and one of
 * its ports, so the drivers remain unchanged.
 */
@NullMarked
package io.hadron.simulation.sabotage;

import org.jspecify.annotations.NullMarked;
