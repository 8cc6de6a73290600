package io.hadron.operations.link;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.PromoteCalls;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.SourceCheck;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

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

    private final Call call;
    private final Order order;
    private final ChosenMirrors chosen;
    private final SortedMap<String, ComparedObject> mirrors;
    private final PromotionCheck check;
    private final PromotionAdvice advice;
    private final GroupRisks groupRisks;

    /** The promotion is forced, and the cluster then pauses pipelines and schedules. */
    private boolean holds;

    private Promotion(Call call, Order order) {
        boolean fromKafka = Mirroring.leadsToKafka(call, order.link());
        this.call = call;
        this.order = order;
        this.chosen =
                new ChosenMirrors(order, call.admin().get(ChosenMirrors.KINDS, "", ""), fromKafka);
        chosen.findLetters(call.admin());
        this.mirrors = chosen.streams;
        this.check = new PromotionCheck(call, chosen, fromKafka);
        this.advice = new PromotionAdvice(check);
        this.groupRisks = new GroupRisks(call, check);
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
            check.warnOfStrays();
            return Report.of(
                    result(true),
                    List.of(
                            "The mirrors were promoted earlier; hadron cluster audit shows their ends."));
        }
        call.say("Comparing the mirrors with " + order.link() + ".");
        check.run();
        boolean safe = check.isSafe();
        if (!safe && !order.acceptLoss()) {
            return Report.of(result(false))
                    .withFailure(
                            new OperationFailure(
                                    FailureKind.CONFLICT,
                                    "nothing was promoted: records or progress may be missing",
                                    advice.forRefusal()));
        }
        holds = !safe && call.admin().status().featureLevel() >= FeatureLevel.SAFE_DEFAULTS;
        if (holds) {
            advice.warnOfPauses();
        }
        if (order.dryRun()) {
            return Report.of(result(false));
        }
        if (!safe) {
            confirm.accept(result(false));
        }
        promote(!safe);
        check.askSourceAgain();
        List<String> unstarted = chosen.work.startSources(call, check.risks);
        unstarted.forEach(check::warn);
        Report<PromotionResult> report = Report.of(result(true), advice.nextSteps(holds));
        if (!unstarted.isEmpty() && (check.isSafe() || order.acceptLoss())) {
            return report.withFailure(
                    OperationFailure.failed(
                            "the mirrors are promoted, but " + unstarted.getFirst(),
                            "its progress is whole: apply its document once with workers: {"
                                    + SourceCheck.LABEL
                                    + ": checked}"));
        }
        return check.isSafe() || order.acceptLoss()
                ? report
                : report.withFailure(advice.lateChange());
    }

    private void promote(boolean forced) {
        call.say("Promoting.");
        List<PromoteCalls.Checked> checked = new ArrayList<>();
        mirrors.forEach((name, mirror) ->
                checked.add(
                        new PromoteCalls.Checked(
                                mirror.info().id(),
                                mirror.info().revision(),
                                check.risks.ends(name))));
        ClientTools.of(call.admin()).promotions().promote(checked, forced);
    }

    private PromotionResult result(boolean promoted) {
        // Asking for the groups may add a warning.
        List<PromotionResult.Group> groups = groupRisks.rows();
        return new PromotionResult(
                order.link(),
                promoted,
                mirrors.isEmpty() ? null : !check.isSafe(),
                List.copyOf(mirrors.keySet()),
                check.risks.partitions(),
                groups,
                check.pipelines.stream().map(each -> each.row(holds)).toList(),
                List.copyOf(chosen.schedules.keySet()),
                List.copyOf(chosen.connectors.keySet()),
                List.copyOf(check.warnings));
    }
}
