package io.hadron.outbox;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.admin.StreamMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The publishers of the target streams. Not thread-safe. */
final class Targets implements AutoCloseable {
    /** A record must not time out: later records of its key would pass it. */
    private static final PublisherOptions OPTIONS =
            PublisherOptions.defaults().withDeliveryTimeout(Duration.ofDays(3_650));

    /**
     * The wait for a broker that is away when the connector ends. Unconfirmed rows stay in the
     * table.
     */
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(2);

    private final HadronClient client;
    private final String namespace;
    private final Map<String, Publisher> publishers = new TreeMap<>();

    /**
     * @param namespace the namespace of names without one
     */
    Targets(HadronClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    /**
     * Returns the publisher of a stream.
     *
     * @throws OutboxException if the stream does not exist or is no OutTable
     */
    Publisher of(String stream) {
        Publisher known = publishers.get(stream);
        if (known == null) {
            known = open(stream.contains("/") ? stream : namespace + "/" + stream);
            publishers.put(stream, known);
        }
        return known;
    }

    private Publisher open(String name) {
        String advice = "create it with: hadron stream create " + name + " --out-table integer";
        try {
            List<StreamMetadata> found = client.admin().metadata(List.of(name));
            if (found.isEmpty()) {
                throw new OutboxException("there is no stream " + name, advice);
            }
            if (!found.getFirst().outTable()) {
                throw new OutboxException(
                        name + " is no OutTable stream, so it would store repeated rows twice",
                        "choose a stream with type: OutTable");
            }
            return client.publisher(name, OPTIONS);
        } catch (HadronException.NotFound | HadronException.Invalid e) {
            throw new OutboxException(e.fault().message(), advice);
        } catch (IllegalArgumentException e) {
            throw new OutboxException(
                    name + " is no name of a stream", "write NAME or NAMESPACE/NAME");
        }
    }

    /** Forgets the publishers, since a stream may have been deleted or replaced. */
    void reset() {
        List<Publisher> open = List.copyOf(publishers.values());
        publishers.clear();
        open.forEach(Publisher::close);
    }

    @Override
    public void close() {
        Thread closing = Thread.ofPlatform().daemon().name("outbox-close").start(this::reset);
        try {
            closing.join(CLOSE_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        closing.interrupt();
    }
}
