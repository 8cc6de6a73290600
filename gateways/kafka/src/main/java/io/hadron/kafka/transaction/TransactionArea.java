package io.hadron.kafka.transaction;

import io.hadron.kafka.api.Area;
import io.hadron.kafka.api.Routes;
import io.hadron.server.kafka.KafkaHost;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests for producer ids and transactions, of both transaction versions. */
public final class TransactionArea implements Area {
    private final KafkaHost host;

    public TransactionArea(KafkaHost host) {
        this.host = host;
    }

    @Override
    public void register(Routes routes) {
        ProducerRequests producers =
                new ProducerRequests(host.config().kafka().maxTransactionTimeout());
        AddRequests adds = new AddRequests(host);
        TransactionLists lists = new TransactionLists(host);
        routes.feature("transaction.version", 2);
        routes.addBlocking(ApiKeys.INIT_PRODUCER_ID, 0, 5, producers::init);
        routes.add(ApiKeys.END_TXN, producers::end);
        // The later versions are for brokers.
        routes.add(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 3, adds::partitions);
        routes.add(ApiKeys.ADD_OFFSETS_TO_TXN, adds::offsets);
        routes.addBlocking(ApiKeys.LIST_TRANSACTIONS, lists::list);
        routes.addBlocking(ApiKeys.DESCRIBE_TRANSACTIONS, lists::describe);
        routes.addBlocking(ApiKeys.DESCRIBE_PRODUCERS, ProducerLists::describe);
    }
}
