/**
 * Records the observations of clients, and checks whether they are consistent with the broker's
 * promises. Used for simulated and for real processes.
 */
@NullMarked
package io.hadron.history;

import org.jspecify.annotations.NullMarked;
