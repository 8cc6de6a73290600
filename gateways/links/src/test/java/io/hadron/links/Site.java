package io.hadron.links;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls.Probe;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.operations.Call;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.schema.Waiting;
import io.hadron.operations.schema.WantedState;
import io.hadron.server.fixture.InProcessCluster;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;

/** A cluster in this process, at either end of a link. Nodes count from 1. */
final class Site extends InProcessCluster implements Call {
    Site(int nodes, String... settings) {
        super(nodes, settings);
    }

    /** A node that all tests share. A test that stops it must start it again. */
    static Site east() {
        return shared(Site.class, "east", () -> new Site(1));
    }

    /** The second shared node. */
    static Site west() {
        return shared(Site.class, "west", () -> new Site(1));
    }

    /** Waits with long pauses, for looks that ask the source or start a round of copying. */
    static ConditionFactory leisurely() {
        return patiently().pollInterval(Duration.ofMillis(300));
    }

    static void eventually(Callable<Boolean> condition) {
        leisurely().until(condition);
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
    public void say(String text) {}

    void link(String name, String url) {
        apply("Link", name, "url: '" + url + "'");
    }

    /** Makes a link and a mirror without followers, both with the name of the source's stream. */
    void mirror(Site source, String stream) {
        link(stream, source.url());
        apply("Stream", stream, "mirror: {link: " + stream + ", recordsOnly: true}");
    }

    void delete(String stream) {
        admin().delete(List.of(new ObjectRef("Stream", "default", stream)), true, false);
    }

    /** Publishes each text in a batch of its own, as key and value. */
    void publish(String stream, String... texts) {
        try (Publisher publisher = client().publisher(stream)) {
            for (String text : texts) {
                publisher.publish(Event.record(text, text));
            }
        }
    }

    /** Reads so many records, as sorted lines of partition, offset and value. */
    List<String> read(String stream, int count) {
        List<String> lines = new ArrayList<>();
        try (Reader reader = client().reader(stream).from(StartAt.first()).open()) {
            until(() -> {
                for (Message one; (one = reader.poll(Duration.ofMillis(20))) != null; ) {
                    lines.add(one.partition() + "@" + one.offset() + "=" + one.valueText());
                }
                return lines.size() >= count;
            });
        }
        return lines.stream().sorted().toList();
    }

    List<MirrorRow> status(String stream, Probe probe) {
        return ClientTools.of(admin()).links().status("", List.of(stream), probe);
    }

    /** Waits until all partitions of a mirror match, and returns the first. */
    MirrorRow awaitRows(String stream, Predicate<MirrorRow> wanted) {
        return patiently()
                .until(
                        () -> status(stream, Probe.LAST_SEEN),
                        rows -> rows.stream().allMatch(wanted))
                .getFirst();
    }

    MirrorRow awaitState(String stream, String state, String problem) {
        return awaitRows(
                stream,
                row ->
                        row.end() >= 0
                                && row.state().equals(state)
                                && row.problem().contains(problem));
    }

    void awaitCaughtUp(String stream) {
        awaitObject("Stream/default/" + stream);
    }

    void awaitLink(String link) {
        awaitObject("Link/" + link);
    }

    private void awaitObject(String object) {
        unchecked(() ->
                new Waiting(this, WantedState.CAUGHT_UP)
                        .await(new ObjectNames(() -> "default", null), object, this::say));
    }
}
