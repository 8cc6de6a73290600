package io.hadron.links.survey;

import static io.hadron.links.survey.KafkaSurvey.await;

import io.hadron.operations.link.KafkaTopics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Names the open transactions in some topics. A promotion does not depend on this list: a mirror
 * cannot reach the end of a partition with an open transaction. So a part that Kafka refuses, as it
 * does before version 3.0, is left out.
 */
record TransactionSurvey(KafkaSurvey survey) {
    private static final int MOST = 50;

    void add(Set<String> topics) {
        try {
            Map<Long, String> ids = new HashMap<>();
            await(
                            survey.admin
                                    .listTransactions(
                                            new ListTransactionsOptions()
                                                    .filterStates(
                                                            List.of(TransactionState.ONGOING)))
                                    .all())
                    .forEach(open -> ids.put(open.producerId(), open.transactionalId()));
            topics.stream()
                    .filter(topic -> !KafkaTopics.INTERNAL.contains(topic))
                    .sorted()
                    .gather(Gatherers.windowFixed(KafkaTopics.PAGE))
                    .forEach(page -> addPage(page, ids));
        } catch (KafkaException _) {
            // The unequal ends still show the transaction.
        }
    }

    private void addPage(List<String> topics, Map<Long, String> ids) {
        List<TopicPartition> places = new ArrayList<>();
        await(survey.admin.describeTopics(topics).allTopicNames())
                .forEach((name, topic) ->
                        topic.partitions().stream()
                                .filter(each -> each.leader() != null && !each.leader().isEmpty())
                                .forEach(each ->
                                        places.add(new TopicPartition(name, each.partition()))));
        await(survey.admin.describeProducers(places).all())
                .forEach((place, state) ->
                        state.activeProducers()
                                .forEach(producer -> addProducer(place, producer, ids)));
    }

    private void addProducer(TopicPartition place, ProducerState producer, Map<Long, String> ids) {
        if (producer.currentTransactionStartOffset().isPresent()
                && survey.found.getTransactionsCount() < MOST) {
            survey.found
                    .addTransactionsBuilder()
                    .setId(ids.getOrDefault(producer.producerId(), ""))
                    .setTopic(place.topic())
                    .setPartition(place.partition())
                    .setFirstOffset(producer.currentTransactionStartOffset().getAsLong());
        }
    }
}
