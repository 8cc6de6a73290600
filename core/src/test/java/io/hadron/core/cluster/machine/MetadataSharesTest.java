package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Cron;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.WorkSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One namespace fills each limit of the metadata, and the others are still served. */
class MetadataSharesTest {
    private final Scene scene = new Scene();
    private int names;

    private void start(int level, long heapBytes) {
        var profile =
                new NodeProfile(
                        "host:1",
                        "",
                        "",
                        new TreeMap<>(Map.of(NodeProfile.HEAP, Long.toString(heapBytes))),
                        new NodeVersions("", level, 1));
        scene.run(
                new MetadataCommand.NodeStarted(
                        Wishes.CLUSTER, Wishes.NODE, profile, Wishes.STORE, 1, 1, 0));
        scene.run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, level, 0));
        scene.applied(Wishes.apply("", Wishes.namespace("lab"), Wishes.stream("lab/s", 1)));
    }

    private void addOthers() {
        scene.applied(
                Wishes.apply(
                        "",
                        Wishes.namespace("shop"),
                        Wishes.stream("shop/s", 1),
                        Wishes.stream("s", 1)));
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "schedules",
                "partitions",
                "documents of workers",
                "heap for partitions and groups"
            })
    void othersAreServedBesideAFullNamespace(String limit) {
        start(
                FeatureLevel.TEAMS,
                limit.equals("partitions")
                        ? 8L << 30
                        : limit.startsWith("documents") ? 16 << 20 : 64 << 20);
        addOthers();
        // Large documents are dear to refuse, and only about a thousand fit.
        int most = limit.startsWith("documents") ? 64 : Integer.MAX_VALUE;
        fill(count -> more(limit, "lab", Math.min(count, most)));
        assertThat(takes(more(limit, "shop", 20))).isTrue();
        assertThat(takes(more(limit, "default", 1))).isTrue();
        assertThat(takes(more(limit, "lab", 1))).isFalse();
        assertThat(takes(Wishes.apply("", Wishes.stream("lab/s", 1)))).as("no growth").isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.TEAMS - 1, FeatureLevel.TEAMS})
    void aLoneTeamHasTheWholeLimitAndTheReserveComesWithItsLevel(int level) {
        start(level, 1 << 30);
        assertThat(takes(more("schedules", "lab", ScheduleSpec.MAX_SCHEDULES))).isTrue();
        assertThat(takes(more("schedules", "lab", 1))).isFalse();
        addOthers();
        assertThat(takes(more("schedules", "shop", 1))).isEqualTo(level == FeatureLevel.TEAMS);
        var quota =
                new DesiredObject(
                        NamespaceName.DEFAULT.value(),
                        Labels.NONE,
                        new NamespaceSpec(null, DataSize.ofMib(1)),
                        Origin.NONE);
        assertThat(FeatureLevelGate.isTooNew(scene.state, Wishes.apply("", quota)))
                .isEqualTo(level < FeatureLevel.TEAMS);
    }

    @Test
    void aNamespaceThatHoldsMuchStillGrowsBesideALargerOne() {
        start(FeatureLevel.TEAMS, 1 << 30);
        addOthers();
        scene.applied(more("schedules", "shop", 700));
        fill(count -> more("schedules", "lab", count));
        assertThat(takes(more("schedules", "shop", 100))).isTrue();
    }

    @Test
    void aLoneTeamHasTheWholeHeap() {
        start(FeatureLevel.TEAMS, 36 << 20);
        fill(count -> more("partitions", "lab", Math.min(count, 1_000)));
        assertThat(HeapNeed.of(scene.state, Wishes.NODE)).isGreaterThan((36 << 20) - 10_000);
    }

    @Test
    void aRestoreBringsBackTheReserve() {
        start(FeatureLevel.TEAMS, 1 << 30);
        addOthers();
        scene.applied(more("schedules", "shop", 100));
        var all = more("schedules", "lab", ScheduleSpec.MAX_SCHEDULES);
        assertThat(takes(all)).isFalse();
        scene.applied(
                Wishes.apply(
                        "",
                        Stream.concat(
                                        Stream.of(Wishes.namespace("lab")),
                                        all.changes().objects().stream())
                                .toArray(DesiredObject[]::new)));
    }

    @Test
    @DisplayName("stages, types and labels")
    void smallChangesAddUpToALimitAndAClusterAboveItShrinks() {
        start(FeatureLevel.TEAMS, 64 << 20);
        addOthers();
        fill(count -> labelled("lab", Math.min(count, 16)));

        assertThat(HeapNeed.refusals(scene.state, labelled("lab", 1)))
                .singleElement()
                .asString()
                .contains("labels of all documents may take 4 MiB");
        assertThat(takes(labelled("shop", 1))).isTrue();

        scene.applied(labelled("lab", 50)); // as an older version did
        assertThat(takes(labelled("shop", 1))).isFalse();
        assertThat(takes(Wishes.apply("", Wishes.stream("lab/l0", 1)))).as("fewer labels").isTrue();
        assertThat(takes(Wishes.apply("", Wishes.stream("lab/plain", 1)))).isTrue();
    }

    @Test
    @DisplayName("names of branches")
    void aTeamThatAbandonsBranchesLeavesNamesForOthers() {
        start(FeatureLevel.SAFE_DEFAULTS, 64 << 20);
        addOthers();
        // A branch without objects counts for no namespace, and must not take the reserve either.
        fill(_ -> deployment("b" + names++, 1));
        fill(_ -> deployment("b" + names++, 1, Wishes.stream("lab/s", 1)));

        assertThat(takes(deployment("lab-new", 1, Wishes.stream("lab/s", 1)))).isFalse();
        assertThat(takes(deployment("shop-main", 1, Wishes.stream("shop/s", 1)))).isTrue();
        assertThat(takes(deployment("b0", 2, Wishes.stream("lab/s", 1)))).as("known").isTrue();
    }

    private static MetadataCommand deployment(
            String branch, long revision, DesiredObject... objects) {
        var options =
                new ChangeSet.Options(new Managed(branch, revision), true, new TreeSet<>(), 0);
        return Wishes.apply("", options, objects);
    }

    private MetadataCommand labelled(String namespace, int count) {
        TreeMap<String, String> labels = new TreeMap<>();
        IntStream.range(0, Labels.MAX_COUNT).forEach(i -> labels.put("k" + i, "v".repeat(255)));
        int first = scene.state.streams().size() - 3;
        return Wishes.apply(
                "",
                IntStream.range(first, first + count)
                        .mapToObj(i -> Wishes.stream(namespace + "/l" + i, 1))
                        .map(plain ->
                                new DesiredObject(
                                        plain.name(),
                                        new Labels(labels),
                                        plain.spec(),
                                        Origin.NONE))
                        .toArray(DesiredObject[]::new));
    }

    @Test
    @DisplayName("configs of Kafka's groups")
    void groupConfigs() {
        start(FeatureLevel.TEAMS, 1 << 30);
        Predicate<String> configures =
                group ->
                        runs(
                                new MetadataCommand.ConfigureKafkaGroup(
                                        new KafkaGroupConfig(
                                                group,
                                                new Labels(new TreeMap<>(Map.of("a", "b"))))));
        assertThat(IntStream.range(0, 20_000).takeWhile(i -> configures.test("lab..g" + i)).count())
                .isEqualTo(KafkaGroupConfig.MAX_GROUPS);
        assertThat(configures).accepts("shop..g", "g");
    }

    @Test
    @DisplayName("room for sessions")
    void sessions() {
        start(FeatureLevel.TEAMS, 400_000);
        scene.applied(Wishes.apply("", AccessScene.issuer("a", "viewer")));
        var issuer = scene.state.access().issuer("corp");
        assertThat(
                        IntStream.range(1, 1_000)
                                .takeWhile(i ->
                                        runs(
                                                AccessScene.login(
                                                        i, SessionOwner.of(issuer, "s" + i))))
                                .count())
                .isBetween(100L, 500L);
        assertThat(runs(AccessScene.token("ci", -1, 0))).isTrue();
        assertThat(runs(AccessScene.user("", "ann"))).isTrue();
        assertThat(runs(AccessScene.login(-2, SessionOwner.of(scene.state.access().user("ann")))))
                .isTrue();
    }

    private void fill(IntFunction<MetadataCommand> more) {
        int step = 4_096;
        while (step > 0) {
            if (!takes(more.apply(step))) {
                step /= 4;
            }
        }
    }

    private boolean takes(MetadataCommand command) {
        return HeapNeed.refusals(scene.state, command).isEmpty() && runs(command);
    }

    private boolean runs(MetadataCommand command) {
        if (scene.run(command) instanceof MetadataOutcome.Rejected rejected) {
            assertThat(rejected.problems())
                    .allMatch(problem -> problem.code() == ProblemCode.LIMIT_EXCEEDED);
            return false;
        }
        return true;
    }

    private MetadataCommand.ApplyChangeSet more(String limit, String namespace, int count) {
        if (limit.contains("partitions")) {
            return Wishes.apply("", Wishes.stream(namespace + "/s" + names++, count));
        }
        var times =
                new ScheduleSpec(
                        new Cron("0 0 1 1 0", 1, 1, 2, 2, 1),
                        "UTC",
                        new ObjectName("s"),
                        "tick",
                        false);
        WorkSpec account = WorkSpec.of(Kind.ACCOUNT).with("settings.a", "x".repeat(4_000));
        return Wishes.apply(
                "",
                Stream.generate(() -> QualifiedName.of(namespace, "o" + names++))
                        .limit(count)
                        .<DesiredObject>map(name ->
                                limit.equals("schedules")
                                        ? new DesiredObject(name, Labels.NONE, times, Origin.NONE)
                                        : new DesiredObject(
                                                name, Labels.NONE, account, Origin.NONE))
                        .toArray(DesiredObject[]::new));
    }
}
