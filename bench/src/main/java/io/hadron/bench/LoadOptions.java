package io.hadron.bench;

import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.AckMode;
import io.hadron.bench.load.HadronDriver;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.PayloadKind;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands produce, consume and e2e. */
final class LoadOptions {
    private static final String KAFKA_DRIVER = "io.hadron.bench.kafka.KafkaDriver";
    private static final String RABBIT_DRIVER = "io.hadron.bench.rabbitmq.RabbitDriver";
    private static final String NATS_DRIVER = "io.hadron.bench.nats.NatsDriver";

    @Option(
            names = "--url",
            defaultValue = "${env:HADRON_URL:-hadron://127.0.0.1:7400}",
            description = "Broker (${DEFAULT-VALUE}).")
    String url = "";

    @Mixin private AccessOptions access = new AccessOptions();

    @Option(
            names = {"--stream", "-S"},
            defaultValue = "bench",
            description = "Stream; created if it does not exist (${DEFAULT-VALUE}).")
    String stream = "";

    @Option(
            names = "--partitions",
            defaultValue = "6",
            description = "Partitions of a new stream (${DEFAULT-VALUE}).")
    int partitions;

    @Option(
            names = "--replicas",
            defaultValue = "1",
            description = "Replicas of a new stream (${DEFAULT-VALUE}).")
    int replicas;

    @Option(
            names = {"--records", "-n"},
            defaultValue = "1000000",
            description = "Number of measured records (${DEFAULT-VALUE}).")
    long records;

    @Option(
            names = "--record-size",
            defaultValue = "1KiB",
            converter = Amounts.Size.class,
            description = "Size of a value (${DEFAULT-VALUE}).")
    int recordSize;

    @Option(
            names = "--payload",
            defaultValue = "random",
            description = "random or json (${DEFAULT-VALUE}).")
    PayloadKind payload = PayloadKind.RANDOM;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description =
                    "Records per second; 0 = as fast as possible. Latency counts from the scheduled"
                            + " sending time (${DEFAULT-VALUE}).")
    double rate;

    @Option(
            names = "--time-limit",
            defaultValue = "60s",
            converter = Amounts.Time.class,
            description = "Longest duration of the measured part (${DEFAULT-VALUE}).")
    Duration limit = Duration.ZERO;

    @Option(
            names = "--warmup",
            defaultValue = "0",
            description = "Number of records before the measured part (${DEFAULT-VALUE}).")
    long warmup;

    @Option(
            names = "--one-by-one",
            description = "Send each record after the previous one is acknowledged.")
    boolean oneByOne;

    @Option(
            names = "--batch-size",
            defaultValue = "64KiB",
            converter = Amounts.Size.class,
            description = "Size at which a batch is sent (${DEFAULT-VALUE}).")
    int batchSize;

    @Option(
            names = "--linger",
            defaultValue = "5ms",
            converter = Amounts.Time.class,
            description =
                    "Longest wait of a record for others to fill its batch (${DEFAULT-VALUE}).")
    Duration linger = Duration.ZERO;

    @Option(
            names = "--buffer",
            defaultValue = "64MiB",
            converter = Amounts.Size.class,
            description = "Memory for unacknowledged records (${DEFAULT-VALUE}).")
    int buffer;

    @Option(
            names = "--acks",
            defaultValue = "all",
            description = "write, majority or all (${DEFAULT-VALUE}).")
    String acks = "";

    @Option(
            names = "--compression",
            defaultValue = "none",
            description = "none, lz4 or zstd (${DEFAULT-VALUE}).")
    String compression = "";

    @Option(
            names = "--ack",
            defaultValue = "batch",
            description =
                    "Whether consumers acknowledge each record or each batch (${DEFAULT-VALUE}).")
    AckMode ack = AckMode.BATCH;

    @Option(
            names = {"--group", "-g"},
            description = "Consumer group (default: a new one, which is deleted afterwards).")
    @Nullable String group;

    @Option(
            names = "--in-flight",
            defaultValue = "12000",
            description =
                    "Largest number of unacknowledged records of a consumer (${DEFAULT-VALUE}).")
    int inFlight;

    @Option(
            names = "--poll",
            defaultValue = "500",
            description = "Largest number of records in one poll (${DEFAULT-VALUE}).")
    int poll;

    @Option(names = "--kafka", hidden = true, description = "The broker is Apache Kafka.")
    boolean kafka;

    @Option(names = "--nats", hidden = true, description = "The broker is NATS JetStream.")
    boolean nats;

    @Option(names = "--rabbitmq", hidden = true, description = "The broker is RabbitMQ.")
    boolean rabbitmq;

    @Option(names = "--topic-config", hidden = true, description = "Setting of a Kafka topic.")
    Map<String, String> topicConfig = new LinkedHashMap<>();

    LoadSpec spec() {
        return new LoadSpec(
                new LoadSpec.Target(url, stream, partitions, replicas, topicConfig),
                new LoadSpec.Work(records, recordSize, payload, rate, limit, warmup, oneByOne),
                new LoadSpec.Batching(batchSize, linger, buffer, compression, acks),
                new LoadSpec.Consumption(ack, groupName(), inFlight, poll));
    }

    private String groupName() {
        return group == null ? "bench-" + UUID.randomUUID() : group;
    }

    /** Returns whether this run has created its own group. */
    boolean ownGroup() {
        return group == null;
    }

    LoadDriver driver(LoadSpec spec) {
        if (kafka) {
            return peerDriver(KAFKA_DRIVER, spec, access);
        }
        if (rabbitmq) {
            return peerDriver(RABBIT_DRIVER, spec);
        }
        return nats ? peerDriver(NATS_DRIVER, spec) : new HadronDriver(spec, access);
    }

    /**
     * Loads the driver by name, since only the load processes of the other broker have its client
     * on their class path.
     */
    private static LoadDriver peerDriver(String name, Object... arguments) {
        try {
            return Class.forName(name)
                    .asSubclass(LoadDriver.class)
                    .getConstructor(
                            Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new))
                    .newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(
                    "the client of " + name + " did not start", e.getCause());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalStateException(
                    "the client of " + name + " is not on the class path", e);
        }
    }
}
