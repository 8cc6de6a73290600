package io.hadron.operations.link;

import io.hadron.client.HadronException;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.KafkaFacts;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.client.internal.admin.PromoteCalls;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SourceCheck;
import io.hadron.core.survival.DurableState;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * {@code hadron link promote}: compares mirrors with their source, promotes them, and compares
 * again.
 */
public final class Promotion {
    /**
     * The arguments.
     *
     * @param streams as {@code namespace/name}, or patterns as in {@link Mirroring}; empty = all
     *     mirrors of the link
     * @param namespace of patterns that name none
     */
    public record Order(
            String link,
            List<String> streams,
            String namespace,
            boolean acceptLoss,
            boolean dryRun) {
        public Order(String link, List<String> streams, boolean acceptLoss, boolean dryRun) {
            this(link, streams, NamespaceName.DEFAULT.value(), acceptLoss, dryRun);
        }

        public static boolean isPattern(String argument) {
            return argument.contains("*");
        }
    }

    /** Timers and schedules of the source go on, so one comparison may meet a change. */
    private static final int COMPARISONS = 4;

    private final Call call;
    private final Order order;

    private final ChosenMirrors chosen;
    private final SortedMap<String, ComparedObject> mirrors;
    private final Map<String, List<GroupInfo>> groupsIn = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private PromotionRisks risks = new PromotionRisks(List.of());
    private List<PipelineRisks> pipelines = List.of();

    private final boolean fromKafka;

    /** The promotion is forced, and the cluster then pauses pipelines and schedules. */
    private boolean holds;

    private boolean lacksWork;

    /** Kafka's clients before the last copy of their offsets; null unless a Kafka answers. */
    private @Nullable KafkaFacts copiedClients;

    private @Nullable KafkaRisks kafka;
    private final KafkaShortfalls shortfalls = new KafkaShortfalls();

    private Promotion(Call call, Order order) {
        this.fromKafka = Mirroring.leadsToKafka(call, order.link());
        this.call = call;
        this.order = order;
        this.chosen =
                new ChosenMirrors(order, call.admin().get(ChosenMirrors.KINDS, "", ""), fromKafka);
        chosen.findLetters(call.admin());
        this.mirrors = chosen.streams;
    }

    /**
     * Promotes all chosen mirrors, or none.
     *
     * @param confirm gets the answer of a dry run if something may be lost, and throws to prevent
     *     that
     */
    public static Report<PromotionResult> run(
            Call call, Order order, Consumer<PromotionResult> confirm) {
        return new Promotion(call, order).run(confirm);
    }

    private Report<PromotionResult> run(Consumer<PromotionResult> confirm) {
        if (mirrors.isEmpty()) {
            warnOfStrays();
            return Report.of(
                    result(true),
                    List.of(
                            "The mirrors were promoted earlier; hadron cluster audit shows their ends."));
        }
        call.say("Comparing the mirrors with " + order.link() + ".");
        compare();
        pipelines.forEach(this::check);
        warnOfDifferences();
        findShortfalls();
        askSourceAgain();
        chosen.work.warnings(risks).forEach(this::warn);
        boolean safe = isSafe();
        if (!safe && !order.acceptLoss()) {
            return Report.of(result(false))
                    .withFailure(
                            new OperationFailure(
                                    FailureKind.CONFLICT,
                                    "nothing was promoted: records or progress may be missing",
                                    advice()));
        }
        holds = !safe && call.admin().status().featureLevel() >= FeatureLevel.SAFE_DEFAULTS;
        if (holds) {
            warnOfPauses();
        }
        if (order.dryRun()) {
            return Report.of(result(false));
        }
        if (!safe) {
            confirm.accept(result(false));
        }
        promote(!safe);
        askSourceAgain();
        chosen.work.warnings(risks).forEach(this::warn);
        List<String> unstarted = chosen.work.startSources(call, risks);
        unstarted.forEach(this::warn);
        Report<PromotionResult> report = Report.of(result(true), nextSteps());
        if (!unstarted.isEmpty() && (isSafe() || order.acceptLoss())) {
            return report.withFailure(
                    OperationFailure.failed(
                            "the mirrors are promoted, but " + unstarted.getFirst(),
                            "its progress is whole: apply its document once with workers: {"
                                    + SourceCheck.LABEL
                                    + ": checked}"));
        }
        return isSafe() || order.acceptLoss() ? report : report.withFailure(lateChange());
    }

    private OperationFailure lateChange() {
        return fromKafka
                ? OperationFailure.failed(
                        "the mirrors are promoted, but their source has got records or offsets meanwhile, or did not answer again",
                        "stop its clients. If none has written here yet, copy each listed topic anew: hadron link mirror "
                                + order.link()
                                + " TOPIC --allow-data-loss")
                : OperationFailure.failed(
                        "the mirrors are promoted, but their source has grown meanwhile, or did not answer again",
                        "stop its producers, and save the listed offsets there with hadron peek");
    }

    private void compare() {
        List<MirrorRow> second = probe();
        if (fromKafka && second.stream().anyMatch(row -> row.sourceEnd() >= 0)) {
            copiedClients = kafkaClients();
            second = probe();
        }
        for (int i = 0;
                i == 0
                        || (i < COMPARISONS
                                && pipelines.stream().anyMatch(PipelineRisks::maySettle));
                i++) {
            List<MirrorRow> first = second;
            // The ends are older than the second state, so an output after that state shows as
            // growth.
            risks = new PromotionRisks(first);
            if (!chosen.pipelines.isEmpty() && !risks.reachableSources().isEmpty()) {
                second = probe();
            }
            pipelines = judge(first, second);
        }
    }

    private KafkaFacts kafkaClients() {
        try {
            return links().kafkaClients(order.link(), chosen.byTopic().keySet());
        } catch (HadronException e) {
            return KafkaFacts.unknown(e.fault().message());
        }
    }

    private LinkCalls links() {
        return ClientTools.of(call.admin()).links();
    }

    private List<PipelineRisks> judge(List<MirrorRow> first, List<MirrorRow> second) {
        return chosen.pipelines.values().stream()
                .map(each -> new PipelineRisks(each.name(), each.stream(), first, second))
                .toList();
    }

    private List<MirrorRow> probe() {
        List<MirrorRow> status =
                links().status(
                                order.link(),
                                chosen.allMirrors(),
                                LinkCalls.Probe.SOURCE_AND_PROGRESS);
        status.forEach(row -> row.warnings().forEach(this::warn));
        return status;
    }

    private void check(PipelineRisks pipeline) {
        ComparedObject document = Objects.requireNonNull(chosen.pipelines.get(pipeline.name));
        List<String> outputs = new ArrayList<>(document.outputs());
        outputs.addAll(pipeline.otherOutputs());
        for (String output : outputs) {
            chosen.checkTogether(document, output);
            if (!mirrors.containsKey(output)) {
                warn(
                        "the outputs of the pipeline "
                                + pipeline.name
                                + " in the source's "
                                + output
                                + " are not copied: the stream has no mirror");
            }
        }
        if (!pipeline.isComplete()) {
            warn(
                    "the pipeline "
                            + pipeline.name
                            + " has no complete copy: a promotion leaves it paused. If resumed, it reads "
                            + pipeline.input
                            + " from the first record, and knows no earlier stage or cancellation");
        }
    }

    private void warnOfPauses() {
        for (PipelineRisks pipeline : pipelines) {
            warn(
                    "a forced promotion leaves the pipeline %1$s paused. Publish its lost events again, since a wait whose time has passed parks its instance. To start it: hadron pipeline resume %1$s"
                            .formatted(pipeline.name));
        }
        for (String schedule : chosen.schedules.keySet()) {
            warn(
                    "a forced promotion leaves the schedule %1$s paused. To start it: hadron schedule resume %1$s"
                            .formatted(schedule));
        }
    }

    private List<String> nextSteps() {
        if (fromKafka) {
            return List.of(
                    "Restart the clients of these topics with this cluster's address and credentials.",
                    "The source still takes writes, and nothing copies them: withdraw its producers' rights. hadron link status names such records.");
        }
        List<String> steps = new ArrayList<>();
        pipelines.stream()
                .filter(each -> each.isPaused() && !holds)
                .forEach(each ->
                        steps.add(
                                "A pipeline is paused. To go on: hadron pipeline resume "
                                        + each.name));
        if (!pipelines.isEmpty() || !chosen.schedules.isEmpty()) {
            steps.add(
                    "Time limits and schedules also go on at "
                            + order.link()
                            + ". Keep its workers stopped until it follows this cluster.");
        }
        steps.add(
                "A link never copies: "
                        + DurableState.with(Hazard.LINK, Fate.LOCAL).stream()
                                .map(DurableState::title)
                                .collect(Collectors.joining("; "))
                        + ".");
        return steps;
    }

    private void warnOfDifferences() {
        if (call.admin().status().featureLevel() < FeatureLevel.SURVIVAL) {
            warn("this cluster is " + Mirroring.WITHOUT_ORIGINS);
        }
        if (risks.reachableSources().isEmpty()) {
            warn(
                    fromKafka
                            ? "the source cannot be compared: its groups may have gone on, and its configs may have changed"
                            : "the source cannot be compared: its jobs stay behind, and all that it has got since the link's last look");
            SourceDifferences.lastKnown(chosen).forEach(this::warn);
            return;
        }
        try {
            if (fromKafka) {
                new KafkaTopics(links(), order.link()).differences(chosen).forEach(this::warn);
                warnOfStrays();
                return;
            }
            var found =
                    SourceDifferences.of(
                            chosen, links().source(order.link(), risks.reachableSources()));
            found.warnings().forEach(this::warn);
            lacksWork = found.lacksWork();
        } catch (HadronException e) {
            // A refusal by the source has another code.
            if (e.code() == ErrorCode.FORBIDDEN) {
                throw e;
            }
            warn("the source's objects are unknown: " + e.getMessage());
            lacksWork = !fromKafka;
        }
    }

    private void findShortfalls() {
        if (copiedClients != null) {
            List<ComparedObject> caughtUp =
                    mirrors.values().stream()
                            .filter(mirror -> risks.isSafe(mirror.name()))
                            .toList();
            shortfalls.find(call.admin(), order.link(), caughtUp, copiedClients);
            shortfalls.warnings.values().forEach(this::warn);
        }
    }

    private void warnOfStrays() {
        try {
            if (fromKafka) {
                StrayRecords.find(call.admin(), order.link()).forEach(each -> warn(each.warning()));
            }
        } catch (HadronException e) {
            warn("the promoted topics were not compared: " + e.fault().message());
        }
    }

    private void warn(String text) {
        if (warnings.add(text)) {
            call.say("warning: " + text);
        }
    }

    private void askSourceAgain() {
        if (copiedClients != null) {
            kafka = new KafkaRisks(chosen, copiedClients, kafkaClients(), risks::ends);
            kafka.warnings.forEach(this::warn);
        }
        try {
            risks.update(links().sourceEnds(order.link(), risks.reachableSources()));
        } catch (HadronException e) {
            warn("the source's ends are unknown: " + e.getMessage());
            risks.update(Map.of());
        }
    }

    /** Clients pause during a move, so one refusal names all that is left to do. */
    private List<String> remedies(KafkaRisks clients) {
        List<String> all = new ArrayList<>(clients.advice());
        all.addAll(shortfalls.advice(clients::isAtRest));
        List<PromotionResult.Partition> rows = risks.partitions();
        if (rows.stream().anyMatch(row -> row.mirror().problem() != null)) {
            all.add("mend the listed problems, and repeat the command");
        }
        rows.stream()
                .filter(row -> row.loss() != null && row.mirror().problem() == null)
                .findFirst()
                .ifPresent(row ->
                        all.add(
                                "stop the source's producers, then: hadron wait Stream/"
                                        + row.mirror().stream()
                                        + " --for caught-up"));
        return all;
    }

    private String advice() {
        if (lacksWork) {
            return "add or update the objects that the warnings name with hadron link mirror, or name only the streams that are to move. To leave the objects behind, add --accept-loss";
        }
        List<String> remedies = kafka == null ? List.of() : remedies(kafka);
        if (!remedies.isEmpty()) {
            return String.join("\n  Also, ", remedies);
        }
        for (PipelineRisks pipeline : pipelines) {
            String advice = pipeline.advice();
            if (advice != null) {
                return advice;
            }
        }
        return risks.reachableSources().isEmpty()
                ? "mend the listed problems; if the source is gone, add --accept-loss"
                : "stop the source's producers, consumers and workers, end its open transactions, mend the listed problems, then: hadron wait Stream/"
                        + firstUnsafe()
                        + " --for caught-up";
    }

    private boolean isCopied(String stream) {
        return risks.isSafe(stream) && !shortfalls.refused.contains(stream);
    }

    private boolean isSafe() {
        return !lacksWork && firstUnsafe() == null;
    }

    private @Nullable String firstUnsafe() {
        return chosen.allMirrors().stream()
                .filter(name ->
                        !isCopied(name)
                                || (kafka != null && !kafka.isSafe(name))
                                || pipelines.stream()
                                        .anyMatch(each ->
                                                each.input.equals(name) && each.risk() != null))
                .findFirst()
                .orElse(null);
    }

    private void promote(boolean forced) {
        call.say("Promoting.");
        List<PromoteCalls.Checked> checked = new ArrayList<>();
        mirrors.forEach((name, mirror) ->
                checked.add(
                        new PromoteCalls.Checked(
                                mirror.info().id(), mirror.info().revision(), risks.ends(name))));
        ClientTools.of(call.admin()).promotions().promote(checked, forced);
    }

    private PromotionResult result(boolean promoted) {
        // Asking for the groups may add a warning.
        List<PromotionResult.Group> groups = groupRisks();
        return new PromotionResult(
                order.link(),
                promoted,
                mirrors.isEmpty() ? null : !isSafe(),
                List.copyOf(mirrors.keySet()),
                risks.partitions(),
                groups,
                pipelines.stream().map(each -> each.row(holds)).toList(),
                List.copyOf(chosen.schedules.keySet()),
                List.copyOf(chosen.connectors.keySet()),
                List.copyOf(warnings));
    }

    private List<PromotionResult.Group> groupRisks() {
        List<PromotionResult.Group> groups = new ArrayList<>();
        chosen.groups.forEach((name, group) -> {
            String stream = group.stream();
            boolean fresh = risks.isSafe(stream);
            Long mayRepeat = fresh ? Long.valueOf(0) : unfinished(QualifiedName.parse(name));
            groups.add(new PromotionResult.Group(name, stream, fresh, mayRepeat));
        });
        if (kafka != null) {
            // The offsets on a mirror that is behind are cut to its end.
            kafka.groups.stream()
                    .filter(group -> !group.fresh() || isCopied(group.stream()))
                    .forEach(groups::add);
        }
        mirrors.forEach((stream, mirror) -> {
            // A shortfall may skip records, and has its own warning.
            if (mirror.followsKafkaGroups() && !risks.isSafe(stream)) {
                groups.add(new PromotionResult.Group("kafka:*", stream, false, null));
            }
        });
        return groups;
    }

    /**
     * The source may have finished each message that is unfinished here. Returns null if their
     * number is unknown.
     */
    private @Nullable Long unfinished(QualifiedName group) {
        return groupsIn.computeIfAbsent(group.namespace().value(), this::groups).stream()
                .filter(info -> info.name().equals(group.name().value()) && info.isComplete())
                .findFirst()
                .map(GroupInfo::lag)
                .orElse(null);
    }

    private List<GroupInfo> groups(String namespace) {
        try {
            return call.admin().groups(namespace);
        } catch (HadronException e) {
            warn("the progress of the groups in " + namespace + " is unknown: " + e.getMessage());
            return List.of();
        }
    }
}
