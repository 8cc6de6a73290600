package io.hadron.simulation.controller;

import io.hadron.core.model.ObjectId;

/**
 * The objects of a run with transactions. Movers consume the ordinary stream, and write to the
 * ledger and to the stream of dead letters.
 *
 * @param ledger the control group of the ledger's partition
 * @param controller the control group of the transaction controller
 * @param movers the consumer group on the ordinary stream
 * @param passing a consumer group on the ledger that passes open transactions
 * @param waiting a consumer group on the ledger that waits for them
 */
public record TransactionSetup(
        long ledger,
        long ledgerConsumers,
        long controller,
        ObjectId movers,
        ObjectId passing,
        ObjectId waiting) {}
