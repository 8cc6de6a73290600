package io.hadron.harness.workload;

import io.hadron.harness.cluster.Contact;
import io.hadron.history.Observation.Transacted;
import io.hadron.history.Observation.Written;
import io.hadron.history.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A member of a Kafka group that moves the tokens of a {@link TransactionLoad}. Its transactional
 * ids take turns, so that each partition depends on several controllers.
 */
final class KafkaMover implements Runnable {
    private final TransactionLoad load;
    private final Contact contact;
    private final String name;
    private final int ids;
    private final Random random;
    private final Map<Integer, KafkaProducer<String, String>> producers = new HashMap<>();

    KafkaMover(TransactionLoad load, Contact contact, String name, int ids, Random random) {
        this.load = load;
        this.contact = contact;
        this.name = name;
        this.ids = ids;
        this.random = random;
    }

    @Override
    public void run() {
        var settings =
                Map.of(
                        "group.id",
                        load.spec().group("movers"),
                        "auto.offset.reset",
                        "earliest",
                        "max.poll.records",
                        "1");
        try (var consumer = KafkaClients.consumer(contact, name, settings)) {
            IntStream.range(0, ids).forEach(this::renew);
            consumer.subscribe(List.of(load.spec().tokens()));
            while (!load.isClosed()) {
                for (ConsumerRecord<String, String> token : consumer.poll(KafkaClients.POLL)) {
                    if (move(token, consumer.groupMetadata()) != Outcome.OK) {
                        rewind(consumer, placeOf(token));
                    }
                    LockSupport.parkNanos(
                            TimeUnit.MILLISECONDS.toNanos(
                                    random.nextInt(4_000 / load.spec().rate())));
                }
            }
        } finally {
            producers.values().forEach(producer -> producer.close(Duration.ZERO));
        }
    }

    /** Replaces a producer as a restarted program would, which ends its open transaction. */
    private void renew(int slot) {
        String id = name + "-" + slot;
        var next =
                KafkaClients.producer(
                        contact,
                        id,
                        Map.of("transactional.id", id, "transaction.timeout.ms", 300_000));
        var old = producers.put(slot, next);
        if (old != null) {
            old.close(Duration.ZERO);
        }
        next.initTransactions();
    }

    /** Trusts only the group's offset: a wrong one shows as a token that moves twice, or never. */
    private static void rewind(KafkaConsumer<String, String> consumer, TopicPartition place) {
        OffsetAndMetadata committed =
                consumer.committed(Set.of(place), Duration.ofMinutes(4)).get(place);
        if (committed == null) {
            consumer.seekToBeginning(List.of(place));
        } else {
            consumer.seek(place, committed);
        }
    }

    private Outcome move(ConsumerRecord<String, String> token, ConsumerGroupMetadata member) {
        int slot = random.nextInt(ids);
        var producer = Objects.requireNonNull(producers.get(slot));
        Map<String, Written> records = new ConcurrentHashMap<>();
        boolean last = load.isEnding();
        Outcome outcome = Outcome.FAIL;
        try {
            producer.beginTransaction();
            for (int i = 0; i < 2; i++) {
                send(
                        producer,
                        load.spec().ledger(),
                        random.nextInt(TransactionLoad.PARTITIONS),
                        records);
            }
            if (!last) {
                send(producer, load.spec().tokens(), token.partition(), records);
            }
            producer.sendOffsetsToTransaction(
                    Map.of(placeOf(token), new OffsetAndMetadata(token.offset() + 1)), member);
            producer.flush();
            int luck = random.nextInt(100);
            if (luck == 0) {
                renew(slot);
            } else if (luck < 5) {
                producer.abortTransaction();
            } else {
                outcome = Outcome.INFO;
                producer.commitTransaction();
                outcome = Outcome.OK;
                load.committed(token.partition(), last);
            }
        } catch (CommitFailedException | TimeoutException _) {
            load.rolledBack();
            renew(slot);
        } catch (KafkaException e) {
            // After a send has timed out, the producer's next call throws that as the cause.
            if (e.getCause() instanceof TimeoutException) {
                load.rolledBack();
            } else {
                load.errors().add(e + ", caused by " + e.getCause());
            }
            renew(slot);
        } finally {
            load.note(
                    new Transacted(
                            load.nextValue(),
                            token.value(),
                            List.copyOf(records.values()),
                            outcome));
        }
        return outcome;
    }

    private void send(
            KafkaProducer<String, String> producer,
            String stream,
            int partition,
            Map<String, Written> records) {
        String value = load.nextValue();
        records.put(value, written(stream, partition, value, -1));
        var _ =
                producer.send(
                        new ProducerRecord<>(stream, partition, null, value),
                        (stored, error) -> {
                            if (error == null) {
                                records.put(
                                        value, written(stream, partition, value, stored.offset()));
                            }
                        });
    }

    static Written written(ConsumerRecord<String, String> record) {
        return written(record.topic(), record.partition(), record.value(), record.offset());
    }

    private static Written written(String stream, int partition, String value, long offset) {
        return new Written("default/" + stream + "/" + partition, value, offset);
    }

    private static TopicPartition placeOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
