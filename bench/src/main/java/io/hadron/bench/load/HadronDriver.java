package io.hadron.bench.load;

import io.hadron.client.Acks;
import io.hadron.client.Consumer;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Partitioner;
import io.hadron.client.PublisherOptions;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.proto.batch.Compression;
import java.util.List;
import java.util.Locale;

/** Measures Hadron with its Java client. */
public final class HadronDriver implements LoadDriver {
    private static final int READ_AHEAD = 64 << 20;

    private final LoadSpec spec;
    private final AccessOptions access;
    private final HadronClient client;

    public HadronDriver(LoadSpec spec, AccessOptions access) {
        this.access = access;
        this.spec = spec;
        client = access.connect(spec.target().url());
    }

    @Override
    public void createStream() {
        create("");
    }

    @Override
    public void createBoundedStream(int retainedBytes) {
        create(", retention: {size: " + retainedBytes + "B}");
    }

    private void create(String moreSpec) {
        try {
            if (!client.admin().metadata(List.of(spec.target().stream())).isEmpty()) {
                return;
            }
        } catch (HadronException.NotFound e) {
            // The stream is created below.
        }
        apply(
                """
                kind: Stream
                metadata: {namespace: %s, name: %s}
                spec: {partitions: %d, replicas: %d%s}
                """
                        .formatted(
                                namespace(),
                                name(),
                                spec.target().partitions(),
                                spec.target().replicas(),
                                moreSpec));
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
        PublisherOptions options =
                PublisherOptions.defaults()
                        .withBatchDelay(batching.linger())
                        .withBatchBytes(batching.batchBytes())
                        .withBufferBytes(batching.bufferBytes())
                        .withCompression(
                                Compression.valueOf(
                                        batching.compression().toUpperCase(Locale.ROOT)))
                        .withAcks(Acks.valueOf(batching.acks().toUpperCase(Locale.ROOT)))
                        .withPartitioner(keyed ? Partitioner.KEY_HASH : Partitioner.STICKY);
        return new HadronSender(client.publisher(spec.target().stream(), options), keyed);
    }

    @Override
    public Receiver groupReceiver(String group) {
        return new HadronReceiver(join(group), spec.consumption().ack(), spec.consumption().poll());
    }

    @Override
    public Receiver handlerReceiver(String group) {
        return new HadronHandler(join(group), spec.consumption().ack(), spec.consumption().poll());
    }

    private Consumer join(String group) {
        LoadSpec.Consumption consumption = spec.consumption();
        int perPartition = Math.max(1, consumption.inFlight() / spec.target().partitions());
        apply(
                """
                kind: Group
                metadata: {namespace: %s, name: %s}
                spec: {stream: %s, start: first, maxInFlight: %d}
                """
                        .formatted(namespace(), group, name(), perPartition));
        return client.subscription(spec.target().stream())
                .group(group)
                .maxInFlight(consumption.inFlight())
                .open();
    }

    @Override
    public Receiver reader() {
        return new HadronReadBack(
                client.reader(spec.target().stream())
                        .from(StartAt.first())
                        .bufferBytes(READ_AHEAD)
                        .open());
    }

    @Override
    public long unconfirmed(String group) {
        GroupInfo info = client.admin().group(namespace() + "/" + group);
        return info.isComplete() ? info.lag() : -1;
    }

    @Override
    public void dropGroup(String group) {
        client.admin().delete(List.of(new ObjectRef("Group", namespace(), group)), true);
    }

    @Override
    public void close() {
        client.close();
    }

    private void apply(String yaml) {
        client.admin().apply(ChangeSet.of("bench.yaml", yaml));
    }

    private String namespace() {
        String stream = spec.target().stream();
        int slash = stream.indexOf('/');
        return slash < 0 ? "default" : stream.substring(0, slash);
    }

    private String name() {
        String stream = spec.target().stream();
        return stream.substring(stream.indexOf('/') + 1);
    }

    @Override
    public Transactor transactor(int index, int clients) {
        return new HadronTransactor(spec, access, index, this::createInput);
    }

    /** Creates the stream that clients consume in transactions, and returns its name. */
    private String createInput() {
        apply(
                "{kind: Stream, metadata: {namespace: %s, name: %s-in}, spec: {partitions: %d, replicas: %d}}"
                        .formatted(
                                namespace(),
                                name(),
                                spec.target().partitions(),
                                spec.target().replicas()));
        return spec.target().stream() + "-in";
    }

    @Override
    public IdleConnections.Script idleClient() {
        return HadronGreeting.script(spec.target().url(), access);
    }
}
