package io.hadron.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceInfo.Items;
import io.hadron.client.admin.InstanceInfo.Output;
import io.hadron.client.admin.InstanceInfo.Stage;
import io.hadron.client.admin.InstanceInfo.Step;
import io.hadron.client.admin.InstanceOverview;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.pipeline.PipelineStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final PipelineInfo FIGURES =
            new PipelineInfo(
                    "shop/p",
                    "shop/orders",
                    2,
                    false,
                    0,
                    0,
                    new PipelineInfo.Instances(3, 0, 0, 0, 0, 0, 0, 0, 0, 3, 4, 5, 6, 0),
                    List.of(
                            new PipelineInfo.Stage(
                                    "approval",
                                    0,
                                    0,
                                    0,
                                    0,
                                    0,
                                    0,
                                    Duration.ZERO,
                                    List.of(),
                                    true,
                                    3,
                                    7)),
                    List.of(),
                    Map.of());

    @Test
    void aWaitTellsItsLimitAndItsEvent() {
        assertThat(text("it's", List.of(approval("WAITING", "order.approved"))))
                .contains(
                        "at approval",
                        "waits for the event order.approved until 2026-01-0",
                        "(2d0h left)")
                .endsWith("hadron pub shop/orders '{}' --type order.approved --key='it'\\''s'\n");
        assertThat(text("k", List.of(approval("WAITING"))))
                .contains("sleeps until")
                .doesNotContain("hadron");
    }

    @Test
    void anUndecidedCompensationOffersBothChoicesUntilItHasRun() {
        List<Stage> stages = List.of(stage("refund", "PARKED", "", null));
        Step asked = step("PARKED", "refund", 0, "undecided: the cancellation stopped mail", null);
        assertThat(text("k", stages, asked))
                .contains(
                        "To run refund: hadron pipeline retry shop/p 0/1",
                        "To let the work stand: hadron pipeline cancel shop/p 0/1 --abandon")
                .doesNotContain("Next:");
        assertThat(text("k", stages, asked, step("PARKED", "refund", 1, "", null)))
                .contains("Next: hadron pipeline retry shop/p 0/1");
    }

    @Test
    void adviceGuessesNeitherKeyNorType() {
        assertThat(
                        List.of(
                                text(null, List.of(approval("WAITING", "a.*"))),
                                text("k".repeat(256), List.of(approval("WAITING", "yes", "no"))),
                                text("a\nb", List.of(approval("WAITING", "a.>")))))
                .allMatch(text -> text.endsWith("--type TYPE --key KEY\n"));
    }

    @Test
    void adviceKnowsThatPartitionersDiffer() {
        // Of five partitions, murmur2 gives 0 to o20, and 3 to rd1.
        for (String state : List.of("WAITING", "PARKED")) {
            assertThat(text(5, "rd1", List.of(approval(state, "yes"))))
                    .contains("--key rd1", "Below feature level 13, publish to partition 0");
            assertThat(text(5, "o20", List.of(approval(state, "yes"))))
                    .contains("--key o20", "behind 0/1 in the same partition");
        }
    }

    @Test
    void aParkedWaitIsRetriedUnlessItHasNoKey() {
        List<Stage> parked = List.of(approval("PARKED", "yes"));
        assertThat(text("k", parked, step("FAILED", "approval", 0, "late", null)))
                .contains(
                        "approval waited 2s \"late\"",
                        "--type yes --key k",
                        "revision 2: hadron pipeline retry shop/p 0/1 --latest");
        assertThat(
                        text(
                                null,
                                parked,
                                step("FAILED", "approval", 0, "no event can end this wait", null)))
                .contains("pipeline cancel")
                .doesNotContain("pipeline retry");
    }

    @Test
    void itemsAreToldApart() {
        List<Stage> stages =
                List.of(
                        stage("check", "SKIPPED", "a.b is absent", null),
                        stage(
                                "pick",
                                "FAILED",
                                "",
                                new Items(3, 2, 1),
                                new Output("box", "", 0, true, -1, 2)),
                        stage("ship", "STOPPED", "pick was given up", null));
        assertThat(
                        text(
                                "k",
                                stages,
                                step("FAILED", "pick", 1, "busy", 0),
                                step("FAILED", "pick", 5, "gone", 2),
                                step("GIVEN_UP", "pick", 5, "gone", 2)))
                .endsWith(
                        """
                        check skipped: a.b is absent
                        pick[0] attempt 1 by w, 2s "busy"
                        pick[2] attempt 5 by w, 2s "gone"
                        pick[2] given up
                        pick 2 of 3 items done, 1 given up -> box (2 records)
                        ship stopped: pick was given up
                        """);
    }

    @Test
    void stagesWithoutAWorkerNameNone() {
        List<Stage> stages =
                List.of(
                        approval("DONE", "yes"),
                        stage("nap", "DONE", "", null),
                        stage(
                                "pick",
                                "DONE",
                                "",
                                new Items(0, 0, 0),
                                new Output("box", "shop/boxes", 0, true, -1, 0)));
        assertThat(
                        text(
                                "k",
                                stages,
                                stages.stream()
                                        .map(stage -> step("DONE", stage.name(), 0, "", null))
                                        .toArray(Step[]::new)))
                .endsWith(
                        "approval got its event after 2s\nnap slept for 2s\npick done, without items -> box (0 records)\n");
    }

    @Test
    void theListAsksForNoWorkerOfAWait() {
        assertThat(PipelineText.of(PipelineStatus.of(FIGURES)).replaceAll(" +", " "))
                .contains("3 waiting", "4 compensated", "5 ignored as duplicate", "6 unclaimed")
                .endsWith("approval - - 3 0 0 7 0 - -\n");
    }

    @Test
    void anUnknownOutcomeShowsItsKeyAndHowToResolveIt() {
        var info =
                new InstanceInfo(
                        "0/1",
                        1,
                        "PARKED",
                        2,
                        new InstanceInfo.Origin("k", null, null),
                        NOW,
                        null,
                        null,
                        null,
                        List.of(stage("pick", "PARKED", "", null)),
                        List.of(step("INTERRUPTED", "pick", 1, "", 3)),
                        NOW,
                        true);
        var task = new InstanceDetails.Task(List.of(), true, "shop/p@7/0/1/pick/3", 3);
        assertThat(
                        Timeline.text(
                                "shop/p",
                                InstanceOverview.of(
                                        new InstanceDetails(info, Map.of("pick", task), null)),
                                FIGURES,
                                1))
                .contains(
                        "attempt 1 by w was interrupted, and does not count",
                        "outcome unknown; idempotency key shop/p@7/0/1/pick/3",
                        "The cancel waits until the outcome of pick is known.",
                        "hadron pipeline resolve shop/p 0/1 pick --index 3 --outputs JSON",
                        "hadron pipeline retry shop/p 0/1");
    }

    @Test
    void aWaitThatWentOnClaimsNoEvent() {
        var wait =
                new Stage(
                        "pay",
                        "DONE",
                        0,
                        null,
                        "",
                        List.of(),
                        List.of(new Output("timeout", "", 0, true, -1)),
                        "",
                        List.of("paid"),
                        null);
        assertThat(text("k", List.of(wait), step("DONE", "pay", 0, "", null)))
                .endsWith("pay no event in 2s; went on at its time limit -> timeout\n");
    }

    /** Returns the timeline without its times and its padding. */
    private static String text(@Nullable String key, List<Stage> stages, Step... steps) {
        return text(1, key, stages, steps);
    }

    private static String text(
            int partitions, @Nullable String key, List<Stage> stages, Step... steps) {
        var info =
                new InstanceInfo(
                        "0/1",
                        1,
                        "RUNNING",
                        1,
                        new InstanceInfo.Origin(key, null, null),
                        NOW,
                        null,
                        null,
                        null,
                        stages,
                        List.of(steps),
                        NOW);
        return Timeline.text(
                        "shop/p",
                        InstanceOverview.of(new InstanceDetails(info, Map.of(), null)),
                        FIGURES,
                        partitions)
                .replaceAll("(?m)^[0-9:. ]+", "")
                .replaceAll(" +", " ");
    }

    private static Stage approval(String state, String... types) {
        return new Stage(
                "approval",
                state,
                0,
                NOW.plus(Duration.ofDays(2)),
                "",
                List.of(),
                List.of(),
                "",
                List.of(types),
                null);
    }

    private static Stage stage(
            String name, String state, String detail, @Nullable Items items, Output... outputs) {
        return new Stage(
                name, state, 0, null, "", List.of(), List.of(outputs), detail, List.of(), items);
    }

    private static Step step(
            String kind, String stage, int attempt, String text, @Nullable Integer index) {
        return new Step(
                NOW,
                kind,
                stage,
                attempt,
                Duration.ofSeconds(2),
                attempt == 0 ? "" : "w",
                text,
                index);
    }
}
