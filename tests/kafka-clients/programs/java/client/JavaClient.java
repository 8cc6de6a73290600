import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's Java client, from 2.8 on, in the roles that ClientTrial describes. */
public record JavaClient(String protocol, String brokers, String topic, String copies) {
    private static final Duration POLL = Duration.ofMillis(200);

    public static void main(String[] args) throws Exception {
        JavaClient client = new JavaClient(args[0], args[2], args[3], args[4]);
        switch (args[1]) {
            case "produce" -> client.produce();
            case "consume" -> client.consume();
            case "copy" -> client.copy();
            default -> throw new IllegalArgumentException(args[1]);
        }
    }

    private void produce() throws Exception {
        Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
        List<Future<?>> sent = new ArrayList<>();
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            String[] words = line.split(" ");
            String codec = words[1];
            var record = new ProducerRecord<>(topic, Integer.valueOf(words[0]), words[2], words[3]);
            record.headers().add("codec", codec.getBytes(UTF_8));
            sent.add(
                    producers
                            .computeIfAbsent(codec, _ -> producer("compression.type", codec))
                            .send(record));
        }
        for (Future<?> answer : sent) {
            answer.get();
        }
        producers.values().forEach(KafkaProducer::close);
    }

    private void consume() {
        Thread input = Thread.ofPlatform().daemon().start(IO::readln);
        try (var consumer = consumer(topic, true)) {
            consumer.subscribe(List.of(topic, copies));
            while (input.isAlive()) {
                consumer.poll(POLL).forEach(JavaClient::print);
            }
        }
    }

    private static void print(ConsumerRecord<String, String> r) {
        String codec = new String(r.headers().lastHeader("codec").value(), UTF_8);
        IO.println(
                "record %s %s %s %s %s codec=%s"
                        .formatted(
                                r.topic(), r.partition(), r.offset(), r.key(), r.value(), codec));
    }

    private void copy() {
        Thread input = Thread.ofPlatform().daemon().start(IO::readln);
        try (var producer = producer("transactional.id", copies);
                var consumer = consumer(copies, false)) {
            producer.initTransactions();
            consumer.subscribe(List.of(topic));
            int round = 0;
            while (input.isAlive()) {
                var records = consumer.poll(POLL);
                if (records.isEmpty()) {
                    continue;
                }
                if (round++ % 3 == 0) {
                    begin(producer, consumer, records);
                    producer.abortTransaction();
                }
                begin(producer, consumer, records);
                producer.commitTransaction();
            }
        }
    }

    private void begin(
            KafkaProducer<String, String> producer,
            KafkaConsumer<String, String> consumer,
            ConsumerRecords<String, String> records) {
        producer.beginTransaction();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (var r : records) {
            producer.send(
                    new ProducerRecord<>(copies, r.partition(), r.key(), r.value(), r.headers()));
            offsets.put(
                    new TopicPartition(topic, r.partition()),
                    new OffsetAndMetadata(r.offset() + 1));
        }
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
        producer.flush();
    }

    private KafkaProducer<String, String> producer(String setting, String value) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", brokers, "enable.idempotence", true, setting, value);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String group, boolean autoCommit) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", brokers);
        settings.put("group.id", group);
        settings.put("group.protocol", protocol);
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        settings.put("enable.auto.commit", autoCommit);
        settings.put("auto.commit.interval.ms", 500);
        if (protocol.equals("classic")) {
            settings.put("heartbeat.interval.ms", 500);
            settings.put("session.timeout.ms", 45_000);
        }
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
