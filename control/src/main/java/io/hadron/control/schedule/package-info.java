/** Appends the events of schedules, on the leader of each schedule's partition. */
@NullMarked
package io.hadron.control.schedule;

import org.jspecify.annotations.NullMarked;
