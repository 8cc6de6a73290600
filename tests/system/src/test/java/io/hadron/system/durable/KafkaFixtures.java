package io.hadron.system.durable;

import static io.hadron.system.durable.Scene.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.survival.Fate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringSerializer;

/** The state that Kafka's clients see. */
final class KafkaFixtures {
    private static final String CONFIG = "share.auto.offset.reset";

    private KafkaFixtures() {}

    private static Map<String, Object> config(User user) {
        return new HashMap<>(
                Map.of("bootstrap.servers", "127.0.0.1:" + user.scene.node.kafkaPort()));
    }

    private static <T> T ask(User user, Function<Admin, KafkaFuture<T>> question) {
        try (Admin admin = Admin.create(config(user))) {
            // The wait takes no null, which is the answer to a change.
            return patiently()
                    .ignoreExceptionsMatching(e -> e.getCause() instanceof RetriableException)
                    .until(() -> Collections.singletonList(question.apply(admin).get()), _ -> true)
                    .getFirst();
        }
    }

    private static TopicPartition partition(User user) {
        return new TopicPartition(user.name, 0);
    }

    private static void checkOffset(User user, long offset) {
        var offsets =
                ask(
                        user,
                        admin ->
                                admin.listConsumerGroupOffsets(user.name)
                                        .partitionsToOffsetAndMetadata());
        assertThat(offsets.values()).extracting(OffsetAndMetadata::offset).containsExactly(offset);
    }

    static Callable<Fate> producers(User user) {
        user.stream();
        user.publish("a");
        return () -> {
            var known =
                    ask(
                            user,
                            admin ->
                                    admin.describeProducers(List.of(partition(user)))
                                            .partitionResult(partition(user)));
            user.publish("new");
            assertThat(user.values("$")).contains("new");
            return known.activeProducers().isEmpty() ? Fate.AFRESH : Fate.KEPT;
        };
    }

    static Callable<Fate> kafkaOffsets(User user) {
        user.stream();
        user.publish("a");
        long offset = user.publish("b").get("offset").asLong();
        ask(
                user,
                admin ->
                        admin.alterConsumerGroupOffsets(
                                        user.name,
                                        Map.of(partition(user), new OffsetAndMetadata(offset)))
                                .all());
        return () -> {
            checkOffset(user, offset);
            return Fate.KEPT;
        };
    }

    @SuppressWarnings("removal") // a group without members has no consumer to ask for its metadata
    static Callable<Fate> kafkaTransactions(User user) throws Exception {
        user.stream();
        Map<String, Object> config = config(user);
        config.put("transactional.id", user.name);
        long offset;
        try (var producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            offset = producer.send(new ProducerRecord<>(user.name, "a", "a")).get().offset();
            producer.sendOffsetsToTransaction(
                    Map.of(partition(user), new OffsetAndMetadata(offset)),
                    new ConsumerGroupMetadata(user.name));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(user.name, "a", "aborted")).get();
            producer.abortTransaction();
        }
        return () -> {
            checkOffset(user, offset);
            return StreamFixtures.fateOf(user.values("$"), "a");
        };
    }

    static Callable<Fate> kafkaGroupConfigs(User user) {
        var group = new ConfigResource(ConfigResource.Type.GROUP, user.name);
        var change =
                new AlterConfigOp(new ConfigEntry(CONFIG, "earliest"), AlterConfigOp.OpType.SET);
        ask(user, admin -> admin.incrementalAlterConfigs(Map.of(group, List.of(change))).all());
        return () ->
                ask(user, admin -> admin.describeConfigs(List.of(group)).all()).values().stream()
                                .anyMatch(found -> found.get(CONFIG).value().equals("earliest"))
                        ? Fate.KEPT
                        : Fate.LOCAL;
    }
}
