package io.hadron.system.durable;

import static io.hadron.system.durable.Scene.patiently;
import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.core.survival.Fate;
import io.hadron.proto.batch.WorkIds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** The state of pipelines. */
final class PipelineFixtures {
    private static final String ORDER =
            """
            {name: charge, outputs: [{name: paid, stream: $-paid}]},
            {name: ship, dependencies: [charge.paid]},
            {name: refund, onFailure: [ship], dependencies: [charge.paid]}\
            """;
    private static final String APPROVAL =
            """
            {name: approval, await: {types: [approved], timeout: %s}},
            {name: ship, after: [approval]},
            {name: refund, onFailure: [approval]}\
            """;

    private PipelineFixtures() {}

    private static void create(User user, String stages) {
        user.stream();
        user.apply("Stream", "$-paid", "");
        define(user, stages);
    }

    private static void define(User user, String stages) {
        user.apply(
                "Pipeline",
                "$",
                "input: $, triggers: [created], unique: key, historyTime: 1d, stages: [%s]"
                        .formatted(stages));
    }

    /** Returns the id of the instance. */
    static String order(User user, String key) {
        return "0/" + user.publish(key, "type=created", "id=" + key).get("offset");
    }

    static JsonNode work(User user, String stage, String key, String verdict) {
        JsonNode task = user.receive("/pipelines/default/$/stages/" + stage);
        assertThat(task.at("/root/key").asText()).isEqualTo(key);
        user.settle(task, verdict);
        return task;
    }

    static JsonNode finish(User user, String stage, String key) {
        return work(user, stage, key, "'ack':true");
    }

    private static JsonNode charge(User user, String key) {
        return work(
                user, "charge", key, "'outputs':{'paid':{'key':'" + key + "','value':'10 EUR'}}");
    }

    /** Plants the order "a", which is charged and not shipped. */
    private static String charged(User user) {
        create(user, ORDER);
        String id = order(user, "a");
        charge(user, "a");
        until(() ->
                user.values("$-paid").size() == 1
                        && user.admin().pipelines().describe(user.name).unplaced() == 0);
        return id;
    }

    /** No earlier order is charged again before a new one. */
    private static Fate goesOn(User user) {
        order(user, "new");
        charge(user, "new");
        return Fate.KEPT;
    }

    static InstanceInfo await(User user, String id, String state) {
        return patiently()
                .ignoreException(HadronException.NotFound.class)
                .until(
                        () -> user.admin().pipelines().instance(user.name, id),
                        instance -> instance.state().equals(state));
    }

    static Callable<Fate> endedInstances(User user) {
        charged(user);
        work(user, "ship", "a", "'retryAfter':'1h'");
        String younger = order(user, "b");
        charge(user, "b");
        finish(user, "ship", "b");
        await(user, younger, "DONE");
        return () -> {
            await(user, younger, "DONE");
            return goesOn(user);
        };
    }

    static Callable<Fate> openInstances(User user) {
        charged(user);
        JsonNode key = work(user, "ship", "a", "'retryAfter':'0s'").get("idempotencyKey");
        return () -> {
            assertThat(finish(user, "ship", "a").get("idempotencyKey")).isEqualTo(key);
            return goesOn(user);
        };
    }

    /** Plants so many sleeping instances that the first one becomes a row. */
    static Callable<Fate> restingInstances(User user) {
        int count = 6_000;
        user.stream();
        user.apply(
                "Pipeline",
                "$",
                "input: $, ordering: none, stages: [{name: nap, await: {timeout: 7d}}, {name: undo, onFailure: [nap]}]");
        String first = order(user, "a");
        try (Publisher publisher = user.client().publisher(user.name)) {
            for (int i = 1; i < count; i++) {
                publisher.publish(Event.record("b", "b"), ReceiptCallback.of("", _ -> {}, _ -> {}));
            }
        }
        until(() -> user.admin().pipelines().describe(user.name).instances().waiting() == count);
        return () -> {
            until(() ->
                    user.admin().pipelines().describe(user.name).instances().waiting() >= count);
            user.admin().pipelines().compensate(user.name, first);
            finish(user, "undo", "a");
            return Fate.KEPT;
        };
    }

    /** A charge that is repeated after a loss gives an output with the same id. */
    static Callable<Fate> outputs(User user) {
        charged(user);
        order(user, "b");
        until(() -> user.admin().pipelines().describe(user.name).instances().open() == 2);
        Set<String> ids = new HashSet<>();
        Runnable chargeSecond =
                () -> {
                    charge(user, "b");
                    patiently()
                            .untilAsserted(() ->
                                    assertThat(user.records("$-paid").findValuesAsText("key"))
                                            .containsExactly("a", "b"));
                    user.records("$-paid")
                            .findValuesAsText(WorkIds.HEADER)
                            .forEach(id -> ids.add(id.split("\\.", -1)[0]));
                };
        user.lateWork = chargeSecond;
        return () -> {
            assertThat(finish(user, "ship", "a").get("inputs").toString()).contains("10 EUR");
            chargeSecond.run();
            assertThat(ids).hasSize(2);
            return Fate.KEPT;
        };
    }

    static Callable<Fate> cancellations(User user) {
        String id = charged(user);
        user.admin().pipelines().compensate(user.name, id);
        return () -> refunded(user, id, "CANCELLED");
    }

    private static Fate refunded(User user, String id, String end) {
        finish(user, "refund", "a");
        assertThat(await(user, id, end).stages())
                .noneMatch(stage -> stage.name().equals("ship") && stage.attempts() > 0);
        return Fate.KEPT;
    }

    static Callable<Fate> passedLimits(User user) {
        create(user, APPROVAL.formatted("1s"));
        String id = order(user, "a");
        work(user, "refund", "a", "'retryAfter':'0s'");
        user.publish("a", "type=approved");
        return () -> refunded(user, id, "COMPENSATED");
    }

    static Callable<Fate> revisions(User user) {
        charged(user);
        define(user, ORDER.replace("ship", "send"));
        return () -> {
            finish(user, "ship", "a");
            Fate fate = goesOn(user);
            finish(user, "send", "new");
            return fate;
        };
    }

    static Callable<Fate> instanceEvents(User user) {
        charged(user);
        user.trim();
        return () -> {
            assertThat(finish(user, "ship", "a").at("/root/value").asText()).isEqualTo("a");
            return Fate.KEPT;
        };
    }

    static Callable<Fate> waits(User user) {
        create(user, APPROVAL.formatted("2d"));
        String id = order(user, "a");
        Instant limit = await(user, id, "WAITING").stages().getFirst().at();
        assertThat(limit).isInTheFuture();
        return () -> {
            assertThat(await(user, id, "WAITING").stages().getFirst().at()).isEqualTo(limit);
            user.publish("a", "type=approved");
            finish(user, "ship", "a");
            return Fate.KEPT;
        };
    }

    static Callable<Fate> triggerIds(User user) {
        String id = charged(user);
        finish(user, "ship", "a");
        await(user, id, "DONE");
        return () -> {
            order(user, "a");
            return goesOn(user);
        };
    }

    static Callable<Fate> unreadTriggers(User user) {
        create(user, APPROVAL.formatted("2d"));
        user.admin().pipelines().pause(user.name);
        order(user, "a");
        user.publish("a", "type=approved");
        return () -> {
            until(() -> user.admin().pipelines().describe(user.name).paused());
            user.admin().pipelines().resume(user.name);
            if (user.values("$").isEmpty()) {
                until(() -> user.admin().pipelines().describe(user.name).instances().lost() > 0);
                return Fate.REPORTED;
            }
            finish(user, "ship", "a");
            return Fate.KEPT;
        };
    }

    /** New orders take the offsets of lost ones, and must not take their keys. */
    static Callable<Fate> stageKeys(User user) {
        create(user, "{name: charge}");
        List<String> keys = new ArrayList<>();
        Consumer<String> orders =
                prefix -> {
                    for (int i = 0; i < 6; i++) {
                        order(user, prefix + i);
                        keys.add(finish(user, "charge", prefix + i).get("idempotencyKey").asText());
                    }
                };
        orders.accept("old");
        user.lateWork = () -> orders.accept("late");
        return () -> {
            orders.accept("new");
            assertThat(keys).doesNotHaveDuplicates();
            return Fate.KEPT;
        };
    }
}
