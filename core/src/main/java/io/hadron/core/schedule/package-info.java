/** The due times of schedules, and the decision to append an event. The time is a parameter. */
@NullMarked
package io.hadron.core.schedule;

import org.jspecify.annotations.NullMarked;
