package io.hadron.system.durable;

import static io.hadron.system.durable.LoopFixtures.LATER;
import static io.hadron.system.durable.LoopFixtures.key;
import static io.hadron.system.durable.PipelineFixtures.await;
import static io.hadron.system.durable.PipelineFixtures.finish;
import static io.hadron.system.durable.PipelineFixtures.order;
import static io.hadron.system.durable.PipelineFixtures.work;
import static io.hadron.system.durable.Scene.patiently;
import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.core.survival.Fate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

/** The state of calls. Each child has an input of its own, on which the hazards act too. */
final class CallFixtures {
    private static final String LABEL = "'outputs':{'label':{'value':'parcel 7'}}";

    private CallFixtures() {}

    /** Returns the user of the called pipeline. */
    private static User create(User parent) {
        User child = new User(parent.scene, parent.name + "-child");
        child.stream();
        parent.stream();
        child.apply(
                "Pipeline",
                "$",
                "input: $, triggers: [never], historyTime: 1d, returns: [print.label], stages: [{name: print, outputs: [{name: label}]}]");
        parent.apply(
                "Pipeline",
                "$",
                "input: $, triggers: [created], stages: [{name: deliver, call: $-child}, {name: notify, dependencies: [deliver.label]}]");
        return child;
    }

    /** Returns the ids of a new parent and of its child, once the call is in the child's input. */
    private static List<String> call(User parent, String key) {
        String id = order(parent, key);
        await(parent, id, "WAITING");
        return List.of(
                id,
                patiently()
                        .until(
                                () ->
                                        parent.admin()
                                                .pipelines()
                                                .overview(parent.name, id)
                                                .calls()
                                                .get("deliver")
                                                .children()
                                                .getFirst()
                                                .id(),
                                Objects::nonNull));
    }

    private static void assertAnswered(User parent, String key) {
        assertThat(finish(parent, "notify", key).get("inputs").toString()).contains("parcel 7");
    }

    private static void assertChildren(User child, long count) {
        assertThat(child.admin().pipelines().describe(child.name).instances().started())
                .isEqualTo(count);
    }

    /** The child of "a" ends after the last copy, and so works again. */
    static Callable<Fate> calls(User parent) {
        User child = create(parent);
        List<String> cancelled = call(parent, "b");
        work(child, "print", "b", "'retryAfter':'1h'");
        call(parent, "a");
        String key = key(work(child, "print", "a", LATER));
        parent.lateWork =
                () -> {
                    work(child, "print", "a", LABEL);
                    assertAnswered(parent, "a");
                };
        return () -> {
            assertThat(key(work(child, "print", "a", LABEL))).isEqualTo(key);
            assertAnswered(parent, "a");
            parent.admin().pipelines().abandon(parent.name, cancelled.getFirst());
            await(child, cancelled.getLast(), "CANCELLED");
            assertChildren(child, 2);
            return Fate.KEPT;
        };
    }

    /** These records count only with the producer ids of pipelines, which each copy must keep. */
    static Callable<Fate> unreadCalls(User parent) {
        User child = create(parent);
        call(parent, "answered");
        JsonNode task = child.receive("/pipelines/default/$/stages/print");
        List<String> cancelled = call(parent, "cancelled");
        work(child, "print", "cancelled", "'later':'1h'");
        child.admin().pipelines().pause(child.name);
        call(parent, "called");
        parent.admin().pipelines().compensate(parent.name, cancelled.getFirst());
        until(() -> child.records("$").size() == 4);
        parent.admin().pipelines().pause(parent.name);
        child.settle(task, LABEL);
        until(() -> parent.records("$").size() == 4);
        return () -> {
            for (User each : List.of(child, parent)) {
                until(() -> each.admin().pipelines().describe(each.name).paused());
                each.admin().pipelines().resume(each.name);
            }
            assertAnswered(parent, "answered");
            await(child, cancelled.getLast(), "CANCELLED");
            await(parent, cancelled.getFirst(), "CANCELLED");
            work(child, "print", "called", LABEL);
            assertAnswered(parent, "called");
            assertChildren(child, 3);
            return Fate.KEPT;
        };
    }
}
