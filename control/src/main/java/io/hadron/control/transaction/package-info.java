/**
 * Drives the transaction controllers: takes the requests of clients, passes statements on to the
 * participants, and logs decisions in a partition of the system stream.
 */
@NullMarked
package io.hadron.control.transaction;

import org.jspecify.annotations.NullMarked;
