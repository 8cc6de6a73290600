package io.hadron.operations.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Outcome;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.NodeWarnings;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.Json;
import io.hadron.operations.LocalCall;
import io.hadron.operations.finding.Finding.Kind;
import io.hadron.operations.group.GroupOperations;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.WarningCause;
import io.hadron.testkit.LocalHadron;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class FindingsTest {
    private record Caller(HadronClient client, Duration timeout, ZoneId zone) implements Call {
        @Override
        public void say(String text) {}
    }

    private static List<String> brief(List<Finding> found) {
        return Findings.ranked(found).stream()
                .map(one -> one.kind() + " " + one.object() + (one.critical() ? "!" : ""))
                .toList();
    }

    private static ClusterStatus.Node node(String id, String state, String space) {
        return new ClusterStatus.Node(
                id,
                "",
                "",
                state,
                "active",
                0,
                0,
                0,
                0,
                0,
                0,
                "",
                "",
                0,
                new ClusterStatus.Details(
                        "",
                        "",
                        0,
                        0,
                        Map.of(
                                "space",
                                space,
                                "failedCompactions",
                                space.equals("full") ? "2" : "")));
    }

    @Test
    void nodesAndReplicasComeWorstFirst() {
        var trouble =
                new ClusterStatus.Trouble(
                        "SPC shop/orders/0", "under-replicated", "1", 1, List.of(), List.of("3"));
        var status =
                new ClusterStatus(
                        "",
                        1,
                        true,
                        "1",
                        List.of(),
                        new ClusterStatus.Groups(2, 0, 1, 0, List.of(trouble)),
                        List.of(
                                node("1", "up", "low"),
                                node("2", "up", "full"),
                                node("3", "down", "")));
        assertThat(brief(ClusterFindings.of(status)))
                .containsExactly(
                        "node-down Node/3!",
                        "low-disk Node/2!",
                        "lost-replicas Stream/shop/orders",
                        "low-disk Node/1",
                        "failed-compaction Node/2");
    }

    @Test
    void theCauseOfAWarningDecidesWhateverItsWords() {
        var warnings =
                Stream.of(WarningCause.values())
                        .map(cause -> new NodeWarnings.Warning(cause, "corp", "reworded", ""))
                        .toList();
        var nodes =
                List.of(
                        new NodeWarnings("1", "", warnings),
                        new NodeWarnings("2", "no answer", List.of()));
        assertThat(brief(ClusterFindings.ofWarnings(nodes)))
                .containsExactly(
                        "issuer-without-keys Issuer/corp!",
                        "open-issuer Issuer/corp",
                        "cannot-check Node/2",
                        "expiring-certificate Node/1",
                        "wrong-clock Node/1",
                        "few-nodes Cluster",
                        "one-replica Cluster",
                        "weak-sync Node/1",
                        "admin-token-file Node/1");
    }

    @Test
    void eachKindKeepsTheOrderOfItsFields() {
        Finding plain = Kind.BLOCKED_KEY.at("Group/a/b", "");
        assertThat(fields(plain)).isEqualTo("severity kind object text advice command");
        assertThat(fields(plain.withParked(1))).endsWith("text count advice command");
        assertThat(fields(plain.withCount(1).with(FindingClue.ofBlocker("", "a/b", 0, 0))))
                .endsWith("command count key stream partition offset");
        assertThat(fields(plain.withCount(1).with(FindingClue.ofEvent("a/b", "k", "p"))))
                .endsWith("command count stream key producer");
    }

    private static String fields(Finding finding) {
        return Json.tree(finding)
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
    }

    @Test
    void aKeyAndATransactionBecomeFindingsWithTime() {
        try (LocalCall call = LocalCall.start()) {
            LocalHadron hadron = call.client().patience(Duration.ofMillis(100));
            hadron.applyYaml(
                    "{kind: Group, metadata: {name: keyed}, spec: {stream: dead, ordering: key}}");
            hadron.publish("dead", Event.record("k for offset 99", "a"));
            long second = hadron.publish("dead", Event.record("k for offset 99", "b")).offset();
            var _ =
                    hadron.subscription("dead")
                            .group("keyed")
                            .handle(_ -> Outcome.retryLater(Duration.ofHours(1)));
            hadron.begin(Duration.ofMinutes(5)).publish("dead", LocalCall.record("open"));
            while (hadron.admin().transactions().transactions().isEmpty()
                    || hadron.admin().group("keyed").partitions().getFirst().counts().waiting()
                            == 0) {
                hadron.settle();
            }
            assertThat(
                            FlowFindings.ofGroups(
                                    ClientTools.of(hadron.admin()).causes().groups(""),
                                    hadron.now()))
                    .isEmpty();
            assertThat(ClusterFindings.of(hadron.admin().transactions())).isEmpty();

            hadron.advance(Duration.ofSeconds(31));
            assertThat(
                            brief(
                                    FlowFindings.ofGroups(
                                            ClientTools.of(hadron.admin()).causes().groups(""),
                                            hadron.now())))
                    .containsExactly("blocked-key Group/default/keyed");
            assertThat(ClusterFindings.of(hadron.admin().transactions()))
                    .extracting(Finding::kind)
                    .containsExactly(Kind.OLD_TRANSACTION);
            assertThat(
                            GroupOperations.explain(
                                            call, "default/keyed", "default/dead", 0, second)
                                    .blockedBy())
                    .isEqualTo(second - 1);
            assertThat(
                            GroupOperations.explain(
                                            call, "default/keyed", "default/dead", 0, second + 1)
                                    .transaction())
                    .isEqualTo(hadron.admin().transactions().transactions().getFirst().id());
        }
    }

    @Test
    void aParkedRunSaysThatLaterRunsAreDropped() {
        try (LocalCall call = LocalCall.start()) {
            LocalHadron hadron = call.client();
            hadron.applyYaml(
                    "{kind: Pipeline, metadata: {name: p}, spec: {input: dead, unique: key, stages: [{name: a}]}}");
            var _ = hadron.stage("p", "a").handle(_ -> StageOutcome.reject("no"));
            hadron.publish("dead", Event.record("nightly", "1"));
            while (hadron.admin().pipelines().health("").getFirst().info().instances().parked()
                    == 0) {
                hadron.settle();
            }
            assertThat(PipelineFindings.of(hadron.admin(), "").getFirst().text())
                    .endsWith("1 parked task.");
            hadron.publish("dead", Event.record("nightly", "2"));
            assertThat(PipelineFindings.of(hadron.admin(), "").getFirst().text())
                    .contains("next runs of a schedule", "dropped 1 duplicate");
        }
    }

    @Test
    void rejectedMessagesAreAFindingUntilTheGroupKeepsThem() {
        try (LocalCall call = LocalCall.start()) {
            LocalHadron hadron = call.client();
            String group =
                    "{kind: Group, metadata: {name: g}, spec: {stream: dead, deadLetter: none}}";
            hadron.applyYaml(group);
            Supplier<List<Finding>> found =
                    () ->
                            FlowFindings.ofGroups(
                                    ClientTools.of(hadron.admin()).causes().groups(""),
                                    hadron.now());
            var _ = hadron.subscription("dead").group("g").handle(_ -> Outcome.reject("no"));
            hadron.publish("dead", LocalCall.record("a"));
            while (hadron.admin().group("g").partitions().getFirst().totals().rejected() == 0) {
                hadron.settle();
            }
            assertThat(brief(found.get())).containsExactly("skipped-records Group/default/g");
            assertThat(found.get().getFirst().text()).contains("1 rejected message");
            hadron.applyYaml("{kind: Stream, metadata: {name: kept}}");
            hadron.applyYaml(group.replace("none", "kept"));
            assertThat(found.get()).isEmpty();
        }
    }

    @Test
    void aClusterThatCannotBeAskedIsNotFine() {
        HadronClient broken =
                (HadronClient)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {HadronClient.class, Admin.class},
                                (self, method, _) -> {
                                    if (method.getName().equals("admin")) {
                                        return self;
                                    }
                                    throw HadronException.of(
                                            Fault.of(ErrorCode.UNAVAILABLE, "no leader"));
                                });
        assertThat(
                        new Findings()
                                .check(new Caller(broken, Duration.ZERO, ZoneOffset.UTC), "")
                                .json())
                .extracting(one -> one.kind() + " " + one.count())
                .containsExactly("cannot-check 18");
    }

    @Test
    void aCheckThatHangsEndsAtTheDeadline() {
        Supplier<Object> check =
                Deadline.after(Duration.ofMillis(1)).begin(new CompletableFuture<>()::join);
        assertThatThrownBy(check::get).hasMessageContaining("not answered in time");
        assertThatThrownBy(check::get).hasMessageContaining("not answered in time");
    }

    @Test
    void aLongListCountsItsRest() {
        List<Finding> shown =
                Findings.ranked(Collections.nCopies(60, Kind.NO_WORKER.at("Pipeline/a/b", "")));
        assertThat(shown).hasSize(51);
        assertThat(shown.getLast().text()).contains("10 more findings");
    }

    @Test
    void manyIncompleteChecksAreOneFinding() {
        List<Finding> all = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            all.add(Finding.unchecked("Group/shop/g" + i, "The group", "no answer"));
        }
        all.add(Findings.unchecked(new TreeMap<>(Map.of("Jobs", "late", "Nodes", "late"))));
        assertThat(Findings.ranked(all))
                .extracting(Finding::text)
                .containsExactly(
                        "Jobs, Nodes cannot be checked: late. 12 more checks are incomplete too.");
    }
}
