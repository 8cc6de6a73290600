package io.hadron.bench.kafka;

import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.AckMode;
import io.hadron.bench.load.IdleConnections;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.Sender;
import io.hadron.bench.load.Transactor;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;
import org.jspecify.annotations.Nullable;

/** Measures Apache Kafka with its own client. Only its load processes can load this class. */
public final class KafkaDriver implements LoadDriver {
    private static final int IN_FLIGHT_REQUESTS = 5;
    private static final int LEADER_ATTEMPTS = 100;
    private static final long LEADER_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long ADMIN_SECONDS = 60;

    private final LoadSpec spec;
    private final @Nullable String authorities;
    private final Admin admin;

    public KafkaDriver(LoadSpec spec, AccessOptions access) {
        this.authorities = access.ca();
        this.spec = spec;
        admin = Admin.create(client());
    }

    @Override
    public void createStream() {
        create(topic(), spec.target().partitions(), spec.target().topicConfig());
    }

    /** Kafka deletes whole segments, whose default size is 1 GiB. */
    @Override
    public void createBoundedStream(int retainedBytes) {
        Map<String, String> config = new HashMap<>(spec.target().topicConfig());
        config.put("retention.bytes", Integer.toString(retainedBytes));
        config.put("segment.bytes", Integer.toString(retainedBytes / 2));
        config.put("file.delete.delay.ms", "0");
        create(topic(), spec.target().partitions(), config);
    }

    private void create(String name, int partitions, Map<String, String> config) {
        if (await(admin.listTopics().names().toCompletionStage()).contains(name)) {
            return;
        }
        NewTopic wanted =
                new NewTopic(name, partitions, (short) spec.target().replicas()).configs(config);
        await(admin.createTopics(List.of(wanted)).all().toCompletionStage());
        awaitLeaders(name, partitions);
    }

    /**
     * Waits until all partitions of a new topic serve. If a leader refuses the first batch of an
     * idempotent producer and takes the second, the first one can stay out of sequence for good.
     */
    private void awaitLeaders(String name, int partitions) {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (int i = 0; i < partitions; i++) {
            ends.put(new TopicPartition(name, i), OffsetSpec.latest());
        }
        for (int attempt = 1; ; attempt++) {
            try {
                var _ = await(admin.listOffsets(ends).all().toCompletionStage());
                return;
            } catch (IllegalStateException e) {
                if (attempt == LEADER_ATTEMPTS || !(e.getCause() instanceof RetriableException)) {
                    throw e;
                }
                LockSupport.parkNanos(LEADER_PAUSE_NANOS);
            }
        }
    }

    @Override
    public Sender sender() {
        return sender(false);
    }

    @Override
    public Sender keyedSender() {
        return sender(true);
    }

    private Sender sender(boolean keyed) {
        LoadSpec.Batching batching = spec.batching();
        Map<String, Object> config = client();
        config.put("acks", "all");
        config.put("enable.idempotence", true);
        config.put("max.in.flight.requests.per.connection", IN_FLIGHT_REQUESTS);
        config.put("linger.ms", batching.linger().toMillis());
        config.put("batch.size", batching.batchBytes());
        config.put("buffer.memory", (long) batching.bufferBytes());
        config.put("compression.type", batching.compression());
        return new KafkaSender(
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()),
                topic(),
                keyed);
    }

    @Override
    public Receiver groupReceiver(String group) {
        LoadSpec.Consumption consumption = spec.consumption();
        Map<String, Object> config = client();
        config.put("group.id", group);
        config.put("max.poll.records", consumption.poll());
        if (consumption.ack() == AckMode.EACH) {
            return shareReceiver(group, config);
        }
        config.put("auto.offset.reset", "earliest");
        KafkaConsumer<ByteBuffer, ByteBuffer> consumer =
                new KafkaConsumer<>(
                        config, new ByteBufferDeserializer(), new ByteBufferDeserializer());
        consumer.subscribe(List.of(topic()));
        return new KafkaReceiver(consumer, true);
    }

    private Receiver shareReceiver(String group, Map<String, Object> config) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        AlterConfigOp earliest =
                new AlterConfigOp(
                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                        AlterConfigOp.OpType.SET);
        await(
                admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest)))
                        .all()
                        .toCompletionStage());
        config.put("share.acknowledgement.mode", "explicit");
        KafkaShareConsumer<ByteBuffer, ByteBuffer> consumer =
                new KafkaShareConsumer<>(
                        config, new ByteBufferDeserializer(), new ByteBufferDeserializer());
        consumer.subscribe(List.of(topic()));
        return new KafkaShareReceiver(consumer);
    }

    @Override
    public Receiver reader() {
        KafkaConsumer<ByteBuffer, ByteBuffer> consumer =
                new KafkaConsumer<>(
                        client(), new ByteBufferDeserializer(), new ByteBufferDeserializer());
        List<TopicPartition> all =
                consumer.partitionsFor(topic()).stream()
                        .map(info -> new TopicPartition(info.topic(), info.partition()))
                        .toList();
        consumer.assign(all);
        consumer.seekToBeginning(all);
        return new KafkaReceiver(consumer, false);
    }

    @Override
    public long unconfirmed(String group) {
        return -1;
    }

    /** Does nothing, since Kafka deletes groups without members by itself. */
    @Override
    public void dropGroup(String group) {}

    @Override
    public void close() {
        admin.close();
    }

    @Override
    public Transactor transactor(int index, int clients) {
        // A partition has one consumer, so each client needs its own.
        return new KafkaTransactor(
                spec,
                topic(),
                index,
                name -> {
                    if (index == 0) {
                        create(name, clients, spec.target().topicConfig());
                    }
                });
    }

    /** Greets with version 0 of ApiVersions. Kafka has no heartbeat on a connection. */
    @Override
    public IdleConnections.Script idleClient() {
        ByteBuffer request = ByteBuffer.allocate(14);
        // Length, key, version, correlation id, and an empty client id.
        request.putInt(10).putShort((short) 18).putShort((short) 0).putInt(1).putShort((short) 0);
        return new IdleConnections.Script(
                IdleConnections.firstAddress(spec.target().url()),
                socket -> {
                    socket.getOutputStream().write(request.array());
                    socket.getInputStream().skipNBytes(1);
                    return socket;
                });
    }

    private Map<String, Object> client() {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", spec.target().url());
        if (authorities != null) {
            config.put("security.protocol", "SSL");
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", authorities);
        }
        return config;
    }

    private String topic() {
        return spec.target().stream().replace('/', '.');
    }

    private static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(ADMIN_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "Kafka refused an administrative request: " + e.getCause(), e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("Kafka did not answer an administrative request", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
