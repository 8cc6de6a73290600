package io.hadron.kafka.records;

import io.hadron.kafka.api.Area;
import io.hadron.kafka.api.Routes;
import io.hadron.server.kafka.KafkaHost;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ProduceRequest;

/** Offers the requests on the records of partitions. */
public final class RecordsArea implements Area {
    /** The sessions may take this part of the heap. */
    private static final int HEAP_PARTS = 32;

    private final FetchSessions sessions =
            new FetchSessions(Runtime.getRuntime().maxMemory() / HEAP_PARTS, System::nanoTime);

    public RecordsArea(KafkaHost host) {
        host.metrics()
                .gauge(
                        "hadron.kafka.fetch.sessions",
                        "Fetch sessions of Kafka's consumers",
                        sessions::count);
        host.metrics()
                .counter(
                        "hadron.kafka.fetch.session.evictions",
                        "Fetch sessions that were ended for lack of memory",
                        sessions::evictions);
    }

    @Override
    public void register(Routes routes) {
        Lookups lookups = new Lookups();
        FirstBatches firstBatches = new FirstBatches();
        OffsetRequests offsets = new OffsetRequests(lookups);
        routes.<ProduceRequest>add(
                ApiKeys.PRODUCE,
                3,
                13,
                exchange -> new Produce(exchange, firstBatches).start(lookups));
        routes.<FetchRequest>add(
                ApiKeys.FETCH, 4, 16, exchange -> Fetch.handle(exchange, lookups, sessions));
        routes.add(ApiKeys.LIST_OFFSETS, 1, 11, offsets::list);
        routes.add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4, offsets::endsOfEpochs);
        routes.addBlocking(ApiKeys.DELETE_RECORDS, DeleteRecords::handle);
    }
}
