import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;

/**
 * Counts keys by their last digit, through a repartition topic and a store with a changelog. Writes
 * each key with the count that it reached. Arguments: brokers, input, output, folder of the state.
 */
public final class StreamsCount {
    public static void main(String[] args) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(args[1])
                .map((key, _) -> KeyValue.pair(key.substring(key.length() - 1), key))
                .groupByKey()
                .aggregate(
                        () -> "none 0",
                        (_, key, last) -> key + " " + (Integer.parseInt(last.split(" ")[1]) + 1))
                .toStream()
                .map((_, last) -> KeyValue.pair(last.split(" ")[0], last.split(" ")[1]))
                .to(args[2]);

        Properties settings = new Properties();
        settings.put("bootstrap.servers", args[0]);
        settings.put("application.id", args[1]);
        settings.put("state.dir", args[3]);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("statestore.cache.max.bytes", 0);
        settings.put("commit.interval.ms", 1_000);
        settings.put("transaction.timeout.ms", 30_000);
        // A static member replaces its killed predecessor at once.
        settings.put("group.instance.id", "counter");
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.setStateListener((state, _) -> {
                if (state == KafkaStreams.State.ERROR) {
                    Runtime.getRuntime().halt(1);
                }
            });
            streams.start();
            IO.readln();
        }
    }
}
