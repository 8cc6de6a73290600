/** Runs with tiered storage: their clients, their operator, and the checks of rules TS1 to TS3. */
@NullMarked
package io.hadron.simulation.tier;

import org.jspecify.annotations.NullMarked;
