/**
 * The controller's side of Kafka's transactions: one logged row for each transactional id. Unlike
 * native transactions, these outlive their connection and the controller's term.
 */
@NullMarked
package io.hadron.core.transaction.kafka;

import org.jspecify.annotations.NullMarked;
