package io.hadron.links;

import static io.hadron.links.ProgressSteps.awaitProblem;
import static io.hadron.links.ProgressSteps.progress;
import static io.hadron.links.ProgressSteps.promote;
import static io.hadron.links.ProgressSteps.restore;
import static io.hadron.links.ProgressSteps.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.StartAt;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.progress.ProgressCalls;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import io.hadron.operations.link.Promotion;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FollowingGroupsTest {
    private final Site east = Site.east();
    private final Site west = Site.west();

    private static Consumer join(Site site, String name) {
        return site.client().subscription(name).group(name).open();
    }

    private static void refused(ErrorCode code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        HadronException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void aPromotedGroupGetsOnlyTheUnfinishedMessages() {
        east.apply("Stream", "bills", "");
        east.apply("Group", "bills", "stream: bills");
        east.publish("bills", "a", "b", "c", "d");
        west.mirror(east, "bills");
        west.apply("Group", "bills", "stream: bills, mirror: true");
        west.awaitCaughtUp("bills");
        refused(
                ErrorCode.READ_ONLY_MIRROR,
                () -> {
                    try (Consumer early = join(west, "bills")) {
                        early.poll(Site.PATIENCE);
                    }
                });
        refused(ErrorCode.READ_ONLY_MIRROR, () -> west.admin().seek("bills", StartAt.latest()));
        List<ProgressRow> old = rows(east, "bills");
        refused(
                ErrorCode.IMPORT_REFUSED,
                () -> ClientTools.of(west.admin()).progress().install("bills", old));

        try (Consumer source = join(east, "bills")) {
            source.poll(Site.PATIENCE).ackAndWait();
            source.poll(Site.PATIENCE);
            source.poll(Site.PATIENCE).ackAndWait();
            promote(west, "bills");
        }

        refused(
                ErrorCode.IMPORT_REFUSED,
                () -> ClientTools.of(west.admin()).progress().install("bills", old));
        west.publish("bills", "e");
        try (Consumer heir = join(west, "bills")) {
            assertThat(
                            Stream.generate(() -> heir.poll(Site.PATIENCE))
                                    .limit(3)
                                    .map(each -> each.valueText() + each.attempt()))
                    .containsExactly("b1", "d1", "e1");
        }
    }

    @Test
    void aGroupFollowsSeeksNewPartitionsAndANewGroupOfItsName() {
        east.apply("Stream", "moves", "");
        east.publish("moves", "a", "b");
        west.mirror(east, "moves");
        west.awaitCaughtUp("moves");
        west.apply("Group", "moves", "stream: moves, mirror: true, start: latest");
        assertThat(awaitProblem(west, "moves", "no such group"))
                .contains("the group moves is not copied");
        assertThat(progress(west, "moves")).containsExactly("moves/0@0[]");

        east.apply("Group", "moves", "stream: moves, start: latest");
        west.awaitCaughtUp("moves");
        assertThat(progress(west, "moves")).containsExactly("moves/0@3[]");

        east.admin().seek("moves", StartAt.offset(2));
        east.apply("Stream", "moves", "partitions: 2");
        west.awaitCaughtUp("moves");
        assertThat(progress(west, "moves")).containsExactly("moves/0@2[]", "moves/1@0[]");

        east.admin().delete(List.of(new ObjectRef("Group", "default", "moves")), true, false);
        assertThat(awaitProblem(west, "moves", "no such group")).contains(" s old");
        assertThat(progress(west, "moves")).contains("moves/0@2[]");
        east.apply("Group", "moves", "stream: moves");
        // No probe asks for this round.
        Site.until(() -> progress(west, "moves").contains("moves/0@0[]"));
    }

    @Test
    void aPromotedGroupKnowsItsDelayedMessagesBeforeAMemberJoins() {
        east.apply("Stream", "later", "");
        east.apply("Group", "later", "stream: later");
        try (Publisher publisher = east.client().publisher("later")) {
            for (String text : List.of("a", "b", "c")) {
                publisher.publish(Event.record(text, text).deliverAfter(Duration.ofDays(1)));
            }
        }
        east.publish("later", "done", "open");
        try (Consumer source = join(east, "later")) {
            source.poll(Site.PATIENCE).ackAndWait();
        }
        east.admin().cancelDelayed("later", 0, 2);
        west.mirror(east, "later");
        west.apply("Group", "later", "stream: later, mirror: true");
        west.awaitCaughtUp("later");
        assertThat(west.metrics(1).lines())
                .noneMatch(line -> line.startsWith("hadron_group_lag") && line.contains("later"));
        assertThat(new Findings().check(west, "default", false).json())
                .noneMatch(finding ->
                        finding.kind() == Finding.Kind.LAG_WITHOUT_MEMBERS
                                && finding.object().endsWith("/later"));
        promote(west, "later");

        assertThat(west.admin().delayed("later", 9))
                .extracting(DelayedMessage::offset)
                .containsExactly(1L, 3L);
        assertThat(west.admin().explain("later", 0, 1, "later").toString()).contains("DELAYED");
        west.admin().cancelDelayed("later", 0, 3);
        west.admin().seek("later", StartAt.latest());
        assertThat(west.admin().delayed("later", 9))
                .extracting(DelayedMessage::offset)
                .containsExactly(1L);
    }

    @Test
    void aMirrorThatHasDeletedUnfinishedMessagesIsNotCaughtUp() {
        east.apply("Stream", "short", "");
        east.apply("Group", "short", "stream: short");
        east.publish("short", "a", "b");
        west.mirror(east, "short");
        west.apply("Group", "short", "stream: short, mirror: true");
        west.awaitCaughtUp("short");

        // Offset 0 holds no record.
        west.admin().trim("short", 0, 1);
        west.awaitCaughtUp("short");
        west.admin().trim("short", 0, 2);
        awaitProblem(west, "short", "has deleted messages");

        east.admin().seek("short", StartAt.offset(2));
        east.admin().pause("short");
        west.awaitCaughtUp("short");
        assertThat(
                        Promotion.run(
                                        west,
                                        new Promotion.Order(
                                                "short", List.of("default/short"), false, true),
                                        _ -> {})
                                .json()
                                .warnings()
                                .toString())
                .contains("is paused at the source");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredPipelineKeepsOpenInstancesWithTheirKeys(boolean compacted)
            throws InterruptedException {
        String name = "flow-" + compacted;
        east.apply("Stream", name, "retention: {compact: " + compacted + "}");
        east.apply("Pipeline", name, "input: " + name + ", stages: [{name: work}]");
        east.publish(name, "trimmed", "done", "open", "done too", "open too");
        Map<String, String> before = new ConcurrentHashMap<>();
        try (StageWorker _ = work(east, name, before)) {
            Site.until(() ->
                    before.size() == 5
                            && east.admin().pipelines().instances(name, InstanceFilter.ALL).stream()
                                            .filter(each -> each.state().equals("PARKED"))
                                            .count()
                                    == 3
                            && progress(east, name)
                                    .equals(List.of(name + "/0@6[1, 2, 3, 4, 5, 6]")));
        }
        east.admin().trim(name, 0, 2);

        assertThat(restore(east, west, name))
                .startsWith("[Pipeline/default/" + name + " is paused.")
                .endsWith("hadron pipeline resume default/" + name + "]");
        west.admin().pipelines().resume(name);
        assertThat(west.admin().pipelines().retryParked(name, "work")).isEqualTo(3);

        west.publish(name, "new");
        Map<String, String> after = new ConcurrentHashMap<>();
        try (StageWorker _ = work(west, name, after)) {
            Site.until(() -> after.size() >= 4);
        }
        assertThat(after)
                .containsOnlyKeys("trimmed", "open", "open too", "new")
                .containsEntry("trimmed", before.get("trimmed"))
                .containsEntry("open", before.get("open"));
        assertThat(after.get("new")).doesNotStartWith(before.get("open").replace("0/3/work", ""));
    }

    private static StageWorker work(Site site, String pipeline, Map<String, String> keys) {
        return site.client()
                .stage(pipeline, "work")
                .handle(task -> {
                    keys.put(task.root().valueText(), task.idempotencyKey());
                    return task.root().valueText().startsWith("done")
                            ? StageOutcome.done()
                            : StageOutcome.reject("not yet");
                });
    }

    @Test
    void malformedProgressIsRefusedAndOffsetsWithoutAListenerAreNamed() {
        west.apply("Stream", "odd", "mirror: {restore: test}");
        west.apply("Group", "odd", "stream: odd, mirror: true");
        ProgressCalls calls = ClientTools.of(west.admin()).progress();
        for (long[] bounds : new long[][] {{1}, {3, 2}, {2, 2}, {-1, 2}, {1, 6}}) {
            refused(
                    ErrorCode.INVALID_REQUEST,
                    () ->
                            calls.install(
                                    "odd",
                                    List.of(
                                            ProgressRow.of(
                                                    0,
                                                    ProgressRow.Owner.GROUP,
                                                    "odd",
                                                    5,
                                                    bounds,
                                                    ""))));
        }
        refused(
                ErrorCode.INVALID_REQUEST,
                () -> calls.install("odd", List.of(row(ProgressRow.Owner.PIPELINE))));

        assertThat(
                        calls.install(
                                "odd",
                                List.of(
                                        row(ProgressRow.Owner.GROUP),
                                        row(ProgressRow.Owner.KAFKA_GROUP))))
                .singleElement()
                .asString()
                .contains("kafka:odd", "kafka.enabled");
        assertThat(progress(west, "odd")).containsExactly("odd/0@0[]");
    }

    private static ProgressRow row(ProgressRow.Owner owner) {
        return ProgressRow.of(0, owner, "odd", 5, new long[0], "");
    }
}
