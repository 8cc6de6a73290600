package io.hadron.kafka.transaction;

import com.google.re2j.Pattern;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.transaction.kafka.ProducerRow;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.SafePatterns;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.ErrorCode;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.KafkaTransactions;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.kafka.KafkaHost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.DescribeTransactionsResponse;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.requests.ListTransactionsResponse;

/** Answers ListTransactions and DescribeTransactions. Both block. */
record TransactionLists(KafkaHost host) {
    private static final Set<String> STATES =
            Set.of(
                    "Empty",
                    "Ongoing",
                    "PrepareCommit",
                    "PrepareAbort",
                    "CompleteCommit",
                    "CompleteAbort",
                    "PrepareEpochFence",
                    "Dead");

    void list(Exchange<ListTransactionsRequest> exchange) throws InterruptedException {
        ListTransactionsRequestData data = exchange.request().data();
        Predicate<ProducerRow> wanted = filter(data);
        var answer =
                new ListTransactionsResponseData()
                        .setUnknownStateFilters(
                                data.stateFilters().stream()
                                        .filter(name -> !STATES.contains(name))
                                        .distinct()
                                        .toList());
        try {
            for (ProducerRow row : new KafkaTransactions(exchange.door()).list(host.self())) {
                if (wanted.test(row)) {
                    answer.transactionStates()
                            .add(
                                    new ListTransactionsResponseData.TransactionState()
                                            .setTransactionalId(row.transactionalId())
                                            .setProducerId(row.producer().id())
                                            .setTransactionState(state(row)));
                }
            }
            exchange.answer(new ListTransactionsResponse(answer));
        } catch (RequestFailure e) {
            // Clients repeat this request after no other error.
            exchange.fail(
                    e.failure().getCode() == ErrorCode.FORBIDDEN.number()
                            ? Errors.CLUSTER_AUTHORIZATION_FAILED
                            : Errors.COORDINATOR_LOAD_IN_PROGRESS);
        }
    }

    private static Predicate<ProducerRow> filter(ListTransactionsRequestData data) {
        Set<Long> producers = new HashSet<>(data.producerIdFilters());
        Set<String> states = new HashSet<>(data.stateFilters());
        String text = data.transactionalIdPattern();
        Pattern names = text == null || text.isEmpty() ? null : SafePatterns.compile(text);
        long nowMs = System.currentTimeMillis();
        return row ->
                (producers.isEmpty() || producers.contains(row.producer().id()))
                        && (states.isEmpty() || states.contains(state(row)))
                        && (data.durationFilter() < 0
                                || nowMs - row.startMs() > data.durationFilter())
                        && (names == null || names.matches(row.transactionalId()));
    }

    void describe(Exchange<DescribeTransactionsRequest> exchange) throws InterruptedException {
        var answer = new DescribeTransactionsResponseData();
        for (String id : new LinkedHashSet<>(exchange.request().data().transactionalIds())) {
            answer.transactionStates().add(describe(exchange.door(), id).setTransactionalId(id));
        }
        exchange.answer(new DescribeTransactionsResponse(answer));
    }

    private static TransactionState describe(ApiConnection door, String id)
            throws InterruptedException {
        if (id.isEmpty()) {
            return failed(Errors.INVALID_REQUEST);
        }
        try {
            ProducerRow row = new KafkaTransactions(door).describe(id);
            return row == null
                    ? failed(Errors.TRANSACTIONAL_ID_NOT_FOUND)
                    : described(row, new Catalog(door));
        } catch (RequestFailure e) {
            return failed(ControllerCalls.error(e.failure()));
        }
    }

    private static TransactionState failed(Errors error) {
        return new TransactionState().setErrorCode(error.code());
    }

    private static TransactionState described(ProducerRow row, Catalog catalog) {
        var state =
                new TransactionState()
                        .setProducerId(row.producer().id())
                        .setProducerEpoch((short) row.producer().epoch())
                        .setTransactionState(state(row))
                        .setTransactionTimeoutMs(row.timeoutMs())
                        .setTransactionStartTimeMs(row.startMs());
        MetadataView view = catalog.view();
        Map<String, List<Integer>> topics = new TreeMap<>();
        for (long id : row.partitions().groups()) {
            ControlGroup group = view.controlGroup(new ControlGroupId(id));
            SchemaObject.StreamInfo stream = group == null ? null : view.stream(group.stream());
            if (group != null
                    && stream != null
                    && KafkaNames.isTopic(stream.name())
                    && catalog.allows(Needs.partition(Right.VIEW, id))) {
                topics.computeIfAbsent(Topics.name(stream), _ -> new ArrayList<>())
                        .add(group.partition());
            }
        }
        topics.forEach((name, indexes) ->
                state.topics().add(new TopicData().setTopic(name).setPartitions(indexes)));
        return state;
    }

    private static String state(ProducerRow row) {
        ProducerRow.Last last = row.last();
        if (row.isOpen() || last == null) {
            return row.isOpen() ? "Ongoing" : "Empty";
        }
        return (row.isEnding() ? "Prepare" : "Complete")
                + (last.marker().commit() ? "Commit" : "Abort");
    }
}
