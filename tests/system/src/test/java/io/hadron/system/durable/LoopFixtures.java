package io.hadron.system.durable;

import static io.hadron.system.durable.PipelineFixtures.await;
import static io.hadron.system.durable.PipelineFixtures.finish;
import static io.hadron.system.durable.PipelineFixtures.order;
import static io.hadron.system.durable.PipelineFixtures.work;
import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.core.survival.Fate;
import io.hadron.proto.batch.ReservedHeaders;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

/** The state of loops, tenants and ends. */
final class LoopFixtures {
    static final String LATER = "'retryAfter':'0s'";

    private LoopFixtures() {}

    private static void create(User user, String spec) {
        user.stream();
        user.apply("Pipeline", "$", "input: $, triggers: [created], " + spec);
    }

    private static String again(String value) {
        return "'outputs':{'again':{'value':'" + value + "'}}";
    }

    static String key(JsonNode task) {
        return task.get("idempotencyKey").asText();
    }

    /** Round 3 is done after the last copy, and so comes again. */
    static Callable<Fate> rounds(User user) {
        create(
                user,
                "stages: [{name: poll, uses: [poll.again], outputs: [{name: again, optional: true}], repeat: {with: again, max: 9}}]");
        String id = order(user, "a");
        List<String> keys = new ArrayList<>();
        keys.add(key(work(user, "poll", "a", again("after 1"))));
        user.laterChange =
                () -> {
                    keys.add(key(work(user, "poll", "a", again("after 2"))));
                    keys.add(key(work(user, "poll", "a", LATER)));
                };
        List<String> lost = new ArrayList<>();
        user.lateWork =
                () -> {
                    work(user, "poll", "a", again("lost"));
                    lost.add(key(work(user, "poll", "a", LATER)));
                };
        return () -> {
            JsonNode third = work(user, "poll", "a", again("after 3"));
            assertThat(third.get("round").asInt()).isEqualTo(3);
            assertThat(third.get("inputs").toString()).contains("after 2");
            assertThat(key(third)).isEqualTo(keys.getLast());
            keys.add(key(finish(user, "poll", "a")));
            assertThat(keys).doesNotHaveDuplicates().containsAll(lost);
            await(user, id, "DONE");
            return Fate.KEPT;
        };
    }

    static Callable<Fate> queuedEvents(User user) {
        create(
                user,
                """
                stages: [{name: item, await: {types: [added], queue: true}},
                {name: add, dependencies: [item.event], outputs: [{name: again, optional: true}],
                 repeat: {with: again, from: item, max: 9}}]\
                """);
        order(user, "a");
        for (String item : List.of("tea", "milk", "rice")) {
            user.post("/streams/default/$/records?key=a&type=added", item);
        }
        work(user, "add", "a", again(""));
        // The pipeline reads in order, so the start of this instance shows that all items are
        // queued.
        await(user, order(user, "b"), "WAITING");
        return () -> {
            for (String item : List.of("milk", "rice")) {
                assertThat(work(user, "add", "a", again("")).get("inputs").toString())
                        .contains(item);
            }
            return Fate.KEPT;
        };
    }

    /** The stream with the fixture's name gets the events here. */
    static Callable<Fate> endEvents(User user) {
        user.stream();
        user.apply("Stream", "$-in", "");
        user.apply("Pipeline", "$", "input: $-in, events: {stream: $}, stages: [{name: ship}]");
        user.post("/streams/default/$-in/records?key=a", "a");
        finish(user, "ship", "a");
        user.post("/streams/default/$-in/records?key=b", "b");
        work(user, "ship", "b", LATER);
        until(() ->
                user.values("$").size() == 1
                        && user.admin().pipelines().describe(user.name).unplaced() == 0);
        Set<String> ids = new HashSet<>();
        Runnable endSecond =
                () -> {
                    finish(user, "ship", "b");
                    until(() -> user.records("$").findValuesAsText("key").contains("b"));
                    JsonNode events = user.records("$");
                    ids.add(
                            Objects.requireNonNull(
                                            events.get(events.size() - 1)
                                                    .findValue(ReservedHeaders.ID))
                                    .asText());
                };
        user.lateWork = endSecond;
        return () -> {
            endSecond.run();
            assertThat(ids).hasSize(1);
            List<String> keys = user.records("$").findValuesAsText("key");
            assertThat(keys).isIn(List.of("a", "b"), List.of("b"));
            return keys.size() == 2 ? Fate.KEPT : Fate.DELETED;
        };
    }

    /** The tenant is the key, so the order of keys must not be what queues an instance. */
    static Callable<Fate> tenants(User user) {
        create(user, "ordering: none, tenants: {maxParallel: 1}, stages: [{name: ship}]");
        order(user, "large");
        String queued = "0/" + user.publish("large", "type=created", "id=second").get("offset");
        await(user, queued, "QUEUED");
        return () -> {
            String small = order(user, "small");
            await(user, small, "RUNNING");
            assertThat(user.admin().pipelines().overview(user.name, queued).tenantFull()).isTrue();
            for (int i = 0; i < 3; i++) {
                user.settle(user.receive("/pipelines/default/$/stages/ship"), "'ack':true");
            }
            await(user, queued, "DONE");
            return Fate.KEPT;
        };
    }

    static Callable<Fate> deadlines(User user) {
        create(user, "timeout: 2d, stages: [{name: ship}]");
        String id = order(user, "a");
        await(user, id, "RUNNING");
        Instant deadline = user.admin().pipelines().overview(user.name, id).deadline();
        assertThat(deadline).isInTheFuture();
        return () -> {
            await(user, id, "RUNNING");
            assertThat(user.admin().pipelines().overview(user.name, id).deadline())
                    .isEqualTo(deadline);
            return Fate.KEPT;
        };
    }
}
