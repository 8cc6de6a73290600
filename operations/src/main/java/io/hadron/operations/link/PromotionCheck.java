package io.hadron.operations.link;

import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.KafkaFacts;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.core.model.FeatureLevel;
import io.hadron.operations.Call;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Compares the mirrors of one promotion with their source, and collects the warnings. */
final class PromotionCheck {
    /** Timers and schedules of the source go on, so one comparison may meet a change. */
    private static final int COMPARISONS = 4;

    final ChosenMirrors chosen;
    final boolean fromKafka;
    final Set<String> warnings = new LinkedHashSet<>();
    final KafkaShortfalls shortfalls = new KafkaShortfalls();
    PromotionRisks risks = new PromotionRisks(List.of());
    List<PipelineRisks> pipelines = List.of();
    @Nullable KafkaRisks kafka;
    boolean lacksWork;

    private final Call call;
    private final SortedMap<String, ComparedObject> mirrors;

    /** Kafka's clients before the last copy of their offsets; null unless a Kafka answers. */
    private @Nullable KafkaFacts copiedClients;

    PromotionCheck(Call call, ChosenMirrors chosen, boolean fromKafka) {
        this.call = call;
        this.chosen = chosen;
        this.fromKafka = fromKafka;
        this.mirrors = chosen.streams;
    }

    void run() {
        compare();
        pipelines.forEach(this::check);
        warnOfDifferences();
        findShortfalls();
        askSourceAgain();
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
            return links().kafkaClients(chosen.link(), chosen.byTopic().keySet());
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
                                chosen.link(),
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
                new KafkaTopics(links(), chosen.link()).differences(chosen).forEach(this::warn);
                warnOfStrays();
                return;
            }
            var found =
                    SourceDifferences.of(
                            chosen, links().source(chosen.link(), risks.reachableSources()));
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
            shortfalls.find(call.admin(), chosen.link(), caughtUp, copiedClients);
            shortfalls.warnings.values().forEach(this::warn);
        }
    }

    void warnOfStrays() {
        try {
            if (fromKafka) {
                StrayRecords.find(call.admin(), chosen.link())
                        .forEach(each -> warn(each.warning()));
            }
        } catch (HadronException e) {
            warn("the promoted topics were not compared: " + e.fault().message());
        }
    }

    void warn(String text) {
        if (warnings.add(text)) {
            call.say("warning: " + text);
        }
    }

    void askSourceAgain() {
        if (copiedClients != null) {
            kafka = new KafkaRisks(chosen, copiedClients, kafkaClients(), risks::ends);
            kafka.warnings.forEach(this::warn);
        }
        try {
            risks.update(links().sourceEnds(chosen.link(), risks.reachableSources()));
        } catch (HadronException e) {
            warn("the source's ends are unknown: " + e.getMessage());
            risks.update(Map.of());
        }
        chosen.work.warnings(risks).forEach(this::warn);
    }

    boolean isCopied(String stream) {
        return risks.isSafe(stream) && !shortfalls.refused.contains(stream);
    }

    boolean isSafe() {
        return !lacksWork && firstUnsafe() == null;
    }

    @Nullable String firstUnsafe() {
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
}
