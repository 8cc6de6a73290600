package io.hadron.operations.link;

import io.hadron.core.survival.DurableState;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import io.hadron.operations.OperationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Tells the operator what to do after a refused, forced or finished promotion. */
final class PromotionAdvice {
    private final PromotionCheck check;

    PromotionAdvice(PromotionCheck check) {
        this.check = check;
    }

    String forRefusal() {
        if (check.lacksWork) {
            return "add or update the objects that the warnings name with hadron link mirror, or name only the streams that are to move. To leave the objects behind, add --accept-loss";
        }
        KafkaRisks kafka = check.kafka;
        List<String> remedies = kafka == null ? List.of() : remedies(kafka);
        if (!remedies.isEmpty()) {
            return String.join("\n  Also, ", remedies);
        }
        for (PipelineRisks pipeline : check.pipelines) {
            String advice = pipeline.advice();
            if (advice != null) {
                return advice;
            }
        }
        return check.risks.reachableSources().isEmpty()
                ? "mend the listed problems; if the source is gone, add --accept-loss"
                : "stop the source's producers, consumers and workers, end its open transactions, mend the listed problems, then: hadron wait Stream/"
                        + check.firstUnsafe()
                        + " --for caught-up";
    }

    /** Clients pause during a move, so one refusal names all that is left to do. */
    private List<String> remedies(KafkaRisks clients) {
        List<String> all = new ArrayList<>(clients.advice());
        all.addAll(check.shortfalls.advice(clients::isAtRest));
        List<PromotionResult.Partition> rows = check.risks.partitions();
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

    OperationFailure lateChange() {
        return check.fromKafka
                ? OperationFailure.failed(
                        "the mirrors are promoted, but their source has got records or offsets meanwhile, or did not answer again",
                        "stop its clients. If none has written here yet, copy each listed topic anew: hadron link mirror "
                                + check.chosen.link()
                                + " TOPIC --allow-data-loss")
                : OperationFailure.failed(
                        "the mirrors are promoted, but their source has grown meanwhile, or did not answer again",
                        "stop its producers, and save the listed offsets there with hadron peek");
    }

    void warnOfPauses() {
        for (PipelineRisks pipeline : check.pipelines) {
            check.warn(
                    "a forced promotion leaves the pipeline %1$s paused. Publish its lost events again, since a wait whose time has passed parks its instance. A lost trigger gets new idempotency keys, so first check whether its work was done. To start it: hadron pipeline resume %1$s"
                            .formatted(pipeline.name));
        }
        for (String schedule : check.chosen.schedules.keySet()) {
            check.warn(
                    "a forced promotion leaves the schedule %1$s paused. To start it: hadron schedule resume %1$s"
                            .formatted(schedule));
        }
    }

    List<String> nextSteps(boolean holds) {
        if (check.fromKafka) {
            return List.of(
                    "Restart the clients of these topics with this cluster's address and credentials.",
                    "The source still takes writes, and nothing copies them: withdraw its producers' rights. hadron link status names such records.");
        }
        List<String> steps = new ArrayList<>();
        check.pipelines.stream()
                .filter(each -> each.isPaused() && !holds)
                .forEach(each ->
                        steps.add(
                                "A pipeline is paused. To go on: hadron pipeline resume "
                                        + each.name));
        if (!check.pipelines.isEmpty() || !check.chosen.schedules.isEmpty()) {
            steps.add(
                    "Time limits and schedules also go on at "
                            + check.chosen.link()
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
}
