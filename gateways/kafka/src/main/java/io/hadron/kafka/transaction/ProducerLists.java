package io.hadron.kafka.transaction;

import io.hadron.control.stream.ActiveProducer;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.KafkaErrors;
import io.hadron.kafka.topic.Topics;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.KafkaTransactions;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.requests.DescribeProducersResponse;
import org.jspecify.annotations.Nullable;

/** Answers one DescribeProducers request. Blocks. As in Kafka, followers answer too. */
final class ProducerLists {
    /** Bounds the heap for an answer, at about 100 bytes for each producer. */
    private static final int MOST_PRODUCERS = 200_000;

    private final Exchange<?> exchange;
    private final Catalog catalog;
    private int listed;

    private ProducerLists(Exchange<?> exchange) {
        this.exchange = exchange;
        this.catalog = new Catalog(exchange.door());
    }

    static void describe(Exchange<DescribeProducersRequest> exchange) throws InterruptedException {
        ProducerLists lists = new ProducerLists(exchange);
        lists.catalog.catchUp();
        var answer = new DescribeProducersResponseData();
        for (TopicRequest topic : exchange.request().data().topics()) {
            answer.topics().add(lists.topic(topic));
        }
        exchange.answer(new DescribeProducersResponse(answer));
    }

    private TopicResponse topic(TopicRequest topic) throws InterruptedException {
        String problem = KafkaNames.problem(topic.name());
        Errors error =
                problem != null
                        ? Errors.INVALID_TOPIC_EXCEPTION
                        : ControllerCalls.check(
                                exchange,
                                Topics.needs(Right.CONSUME, topic.name()),
                                Errors.TOPIC_AUTHORIZATION_FAILED);
        TopicResponse answer = new TopicResponse().setName(topic.name());
        for (int index : topic.partitionIndexes()) {
            PartitionResponse partition =
                    error == Errors.NONE ? partition(topic.name(), index) : failed(error, null);
            answer.partitions().add(partition.setPartitionIndex(index));
        }
        return answer;
    }

    private PartitionResponse partition(String topic, int index) throws InterruptedException {
        MetadataView view = catalog.view();
        SchemaObject.StreamInfo stream = Topics.find(view, topic);
        ControlGroup group = stream == null ? null : Topics.partition(view, stream, index);
        if (group == null) {
            return failed(Errors.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        if (listed >= MOST_PRODUCERS) {
            return failed(Errors.POLICY_VIOLATION, "ask for fewer partitions");
        }
        try {
            List<ActiveProducer> producers =
                    new KafkaTransactions(exchange.door()).producers(group.id().value());
            listed += producers.size();
            return new PartitionResponse()
                    .setActiveProducers(producers.stream().map(ProducerLists::state).toList());
        } catch (RequestFailure e) {
            return failed(KafkaErrors.ofRead(e.failure()), null);
        }
    }

    private static PartitionResponse failed(Errors error, @Nullable String message) {
        return new PartitionResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    private static ProducerState state(ActiveProducer producer) {
        ProducerRecord record = producer.record();
        return new ProducerState()
                .setProducerId(record.producerId())
                .setProducerEpoch(record.epoch())
                .setLastSequence(record.last().lastSequence())
                .setLastTimestamp(record.last().timestampMs())
                .setCoordinatorEpoch(producer.controllerTerm())
                .setCurrentTxnStartOffset(producer.openFrom());
    }
}
