/** Runs with schedules, and the check of their events. */
@NullMarked
package io.hadron.simulation.schedule;

import org.jspecify.annotations.NullMarked;
