package io.hadron.kafkaclients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Message;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A record as some reader saw it. The key is a number, and the headers have the form {@code
 * a=1,b=2}.
 */
record Row(String topic, int partition, long offset, int key, String value, String headers) {
    static Row of(ConsumerRecord<String, String> r) {
        String headers =
                Stream.of(r.headers().toArray())
                        .map(h -> header(h.key(), h.value()))
                        .collect(Collectors.joining(","));
        return new Row(
                r.topic(),
                r.partition(),
                r.offset(),
                Integer.parseInt(r.key()),
                r.value(),
                headers);
    }

    static Row of(String topic, Message m) {
        String headers =
                m.headers().stream()
                        .map(h -> header(h.key(), h.value()))
                        .collect(Collectors.joining(","));
        return new Row(
                topic,
                m.partition(),
                m.offset(),
                Integer.parseInt(m.keyText()),
                m.valueText(),
                headers);
    }

    /** Reads the six fields, separated by spaces. */
    static Row parse(String line) {
        String[] words = line.split(" ");
        return new Row(
                words[0],
                Integer.parseInt(words[1]),
                Long.parseLong(words[2]),
                Integer.parseInt(words[3]),
                words[4],
                words[5]);
    }

    private static String header(String name, byte[] value) {
        return name + "=" + new String(value, UTF_8);
    }

    TopicPartition place() {
        return new TopicPartition(topic, partition);
    }
}
