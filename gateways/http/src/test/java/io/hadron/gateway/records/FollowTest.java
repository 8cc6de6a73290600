package io.hadron.gateway.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Transaction;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.gateway.Http;
import io.hadron.gateway.TestNode;
import io.hadron.launch.LocalPorts;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class FollowTest {
    static String value(Http.Events events) {
        return events.nextData().json().path("value").asText();
    }

    private static String failure(Http.Events events) {
        Http.Event last = events.nextData();
        assertThat(last.name()).isEqualTo("failure");
        assertThat(events.ended()).isTrue();
        return last.json().at("/error/code").asText();
    }

    @Test
    void eachIdResumesWithoutGapOrRepeat() {
        TestStream stream = TestStream.of("partitions: 2");
        Http http = stream.node().http();
        stream.add(0, "x before");
        String id;
        try (Http.Events events = http.events(stream.path(""))) {
            id = events.next().id();
        }
        stream.add(0, "x0");
        stream.add(1, "filtered");
        stream.add(1, "x1");
        stream.apply("partitions: 3").add(2, "x2");
        List<String> seen = new ArrayList<>();
        while (seen.size() < 3) {
            try (Http.Events events =
                    http.with("Last-Event-ID", id)
                            .events(stream.path("from=first&contains=x&count=1"))) {
                Http.Event event = events.nextData();
                seen.add(event.json().path("value").asText());
                id = event.id();
                assertThat(events.ended()).isTrue();
            }
        }
        assertThat(seen).containsExactlyInAnyOrder("x0", "x1", "x2");
        try (Http.Events events =
                http.with("Last-Event-ID", id).events(stream.path("contains=x"))) {
            stream.apply("partitions: 5").add(4, "x\n\ndata: 4");
            assertThat(value(events)).isEqualTo("x\n\ndata: 4");
            stream.delete();
            stream.apply("partitions: 5").add(0, "x of another stream");
            assertThat(failure(events)).isEqualTo("UNKNOWN_STREAM");
        }
    }

    @Test
    void aRevocationEndsEventStreams() {
        TestNode node = TestNode.secured();
        TestStream stream = TestStream.of(node, "");
        AccessAdmin access = node.client().admin().access();
        Http http = node.http(access.createToken("follower", List.of("admin")).secret());
        try (Http.Events records = http.events(stream.path(""));
                Http.Events messages = http.events("/topics/revoked")) {
            access.revokeToken("follower");
            assertThat(List.of(failure(records), failure(messages))).containsOnly("UNAUTHORIZED");
        }
    }

    @Test
    void aLostRightEndsEventStreams() {
        TestNode node = TestNode.secured();
        TestStream stream = TestStream.of(node, "");
        String role =
                "{kind: Role, metadata: {name: NS}, spec: {allow: [{namespace: NS, consume: [s]}, {topics: [s]}]}}"
                        .replace("NS", stream.namespace());
        node.apply("default", role);
        Http http = node.http(node.token(stream.namespace()));
        try (Http.Events records = http.events(stream.path(""));
                Http.Events messages = http.events("/topics/s")) {
            node.apply("default", role.replace("[s]", "[other]"));
            assertThat(List.of(failure(records), failure(messages))).containsOnly("FORBIDDEN");
        }
    }

    @Test
    @Tag("slow")
    void aFollowerSaysThatItWaitsForATransaction() {
        TestStream stream = TestStream.of("");
        try (Http.Events events = stream.node().http().events(stream.path(""));
                Transaction open = stream.node().client().begin()) {
            open.publish(stream.name(), TestStream.event(0, "first")).offset();
            stream.add(0, "second");
            assertThat(
                            Stream.generate(events::next)
                                    .takeWhile(
                                            event -> !event.comment().contains("open transaction")))
                    .allMatch(event -> event.data().isEmpty());
            open.commit();
            assertThat(List.of(value(events), value(events))).containsExactly("first", "second");
        }
    }

    @Test
    @Tag("slow")
    void anIdResumesOnAnotherNode() {
        try (TestNode one = member("a", "");
                TestNode two = member("b", URI.create(one.url()).getAuthority())) {
            TestStream stream = TestStream.of(one, "partitions: 2, replicas: 1");
            IntStream.range(0, 4).forEach(i -> stream.add(i % 2, "v" + i));
            List<String> seen = new ArrayList<>();
            String id = "";
            for (TestNode node : List.of(one, two, one, two)) {
                try (Http.Events events =
                        node.http().with("Last-Event-ID", id).events(stream.path("from=first"))) {
                    Http.Event event = events.nextData();
                    seen.add(event.json().path("value").asText());
                    id = event.id();
                }
            }
            assertThat(seen).containsExactlyInAnyOrder("v0", "v1", "v2", "v3");
        }
    }

    private static TestNode member(String id, String join) {
        return TestNode.start(
                Map.of(
                        "HADRON_NODE_ID",
                        id,
                        "HADRON_CONTROLLER_PORT",
                        Integer.toString(LocalPorts.free()),
                        "HADRON_PEER_PORT",
                        Integer.toString(LocalPorts.free()),
                        "HADRON_PEER_TIMEOUT",
                        "30s",
                        "HADRON_CLUSTER_SECRET",
                        "the-secret-of-a-cluster-in-a-test",
                        "HADRON_CLUSTER_JOIN",
                        join));
    }
}
