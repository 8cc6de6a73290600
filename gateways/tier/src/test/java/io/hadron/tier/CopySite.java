package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.operations.Call;
import io.hadron.server.fixture.InProcessCluster;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/** One end of a mirror or a backup. It keeps the messages of its commands. */
record CopySite(InProcessCluster cluster, List<String> said) implements Call {
    private static final class Plain extends InProcessCluster {
        Plain() {
            super(1);
        }

        static Plain get() {
            return shared(Plain.class, "without a tier", Plain::new);
        }
    }

    static CopySite of(InProcessCluster cluster) {
        return new CopySite(cluster, new CopyOnWriteArrayList<>());
    }

    static CopySite withoutTier() {
        return of(Plain.get());
    }

    /** Publishes hour-old records with these ids, each in a batch of its own. */
    void publish(String stream, int from, int end, int bytes) {
        try (Publisher publisher = client().publisher(stream)) {
            for (int id = from; id < end; id++) {
                byte[] value = new byte[bytes];
                new Random(id).nextBytes(value);
                publisher.publish(
                        Event.record(null, value)
                                .id(id)
                                .timestamp(System.currentTimeMillis() - 3_600_000));
            }
        }
    }

    /** Reads so many records, as lines of offset, identity and content. */
    List<String> read(String stream, int count) {
        List<String> lines = new ArrayList<>();
        try (Reader reader = client().reader(stream).from(StartAt.first()).open()) {
            until(() -> {
                for (Message one; (one = reader.poll(Duration.ofMillis(20))) != null; ) {
                    lines.add(
                            one.offset()
                                    + " "
                                    + one.recordId()
                                    + " "
                                    + Arrays.hashCode(one.value()));
                }
                return lines.size() >= count;
            });
        }
        return lines;
    }

    TierCalls.Local local(String stream) {
        return patiently()
                .until(
                        () ->
                                ClientTools.of(admin())
                                        .tier()
                                        .status("", "default/" + stream)
                                        .getFirst(),
                        row -> row.local() != null)
                .local();
    }

    void awaitOnlyInTier(String stream) {
        patiently().until(() -> local(stream), log -> log.first() == log.end());
    }

    boolean hasSaid(String text) {
        return said.stream().anyMatch(line -> line.contains(text));
    }

    @Override
    public HadronClient client() {
        return cluster.client();
    }

    @Override
    public Duration timeout() {
        return PATIENCE;
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public void say(String text) {
        said.add(text);
    }
}
