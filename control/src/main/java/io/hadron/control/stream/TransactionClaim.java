package io.hadron.control.stream;

/**
 * Names the transaction that a write of Kafka's protocol belongs to.
 *
 * @param adds whether the write adds its partition to the transaction, as in transaction version 2
 */
public record TransactionClaim(String transactionalId, boolean adds) {}
