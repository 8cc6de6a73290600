/** Runs tasks: subscriptions, slots, leases, and the transaction that ends each turn. */
@NullMarked
package io.hadron.worker.turn;

import org.jspecify.annotations.NullMarked;
