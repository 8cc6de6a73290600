package io.hadron.operations.pipeline;

import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.StoredTexts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the stages at which an instance stands. */
public final class Stages {
    private static final Set<String> FAILURES = Set.of("FAILED", "PARKED", "GIVEN_UP");

    private Stages() {}

    /** Returns the stages that are parked, or that run on beside a parked item. */
    public static List<String> parked(InstanceInfo info) {
        return info.stages().stream()
                .filter(stage -> stage.state().equals("PARKED") || hasParkedItem(info, stage))
                .map(InstanceInfo.Stage::name)
                .toList();
    }

    /** The count of given-up items includes those that are left to an onFailure stage. */
    private static boolean hasParkedItem(InstanceInfo info, InstanceInfo.Stage stage) {
        InstanceInfo.Items items = stage.items();
        return info.ended() == null
                && items != null
                && items.givenUp() > 0
                && info.timeline().reversed().stream()
                        .filter(step -> step.stage().equals(stage.name()))
                        .map(InstanceInfo.Step::kind)
                        .filter(kind ->
                                !Set.of(
                                                "FAILED",
                                                "INTERRUPTED",
                                                "RESOLVED",
                                                "POSTPONED",
                                                "DROPPED",
                                                "LATE_RESULT")
                                        .contains(kind))
                        .limit(1)
                        .anyMatch("PARKED"::equals);
    }

    /** Returns the parked stages, or else the stages that are ready, running or waiting. */
    public static List<String> at(InstanceInfo info) {
        List<String> parked = parked(info);
        return parked.isEmpty() ? stagesIn(info, Set.of("READY", "RUNNING", "WAITING")) : parked;
    }

    /** Returns the parked stages whose outcome is unknown. */
    public static List<String> uncertain(InstanceDetails details) {
        return parked(details.info()).stream()
                .filter(stage -> details.task(stage).uncertain())
                .toList();
    }

    /** Returns the step that has parked a compensation until an operator decides on it. */
    public static Optional<InstanceInfo.Step> undecided(InstanceInfo info) {
        return info.timeline().reversed().stream()
                .filter(step -> step.kind().equals("PARKED"))
                .findFirst()
                .filter(step ->
                        StoredTexts.isUndecided(step) && parked(info).contains(step.stage()));
    }

    /** Returns the last reason at a stage; empty = at the parked stages, or else at any. */
    static String reason(InstanceInfo info, String stage) {
        List<String> among = stage.isEmpty() ? parked(info) : List.of(stage);
        String reason = lastReason(info, among);
        // An older node lists only the instance's last reason, which may be another stage's.
        return reason.isEmpty() && stage.isEmpty() ? lastReason(info, List.of()) : reason;
    }

    private static String lastReason(InstanceInfo info, List<String> among) {
        List<String> parked = parked(info);
        return info.timeline().reversed().stream()
                .filter(step -> !step.text().isEmpty() && FAILURES.contains(step.kind()))
                // Another item of a parked stage may have failed later, and succeeded since.
                .filter(step ->
                        step.index() == null
                                || step.kind().equals("PARKED")
                                || !parked.contains(step.stage()))
                .filter(step -> among.isEmpty() || among.contains(step.stage()))
                .map(InstanceInfo.Step::text)
                .findFirst()
                .orElse("");
    }

    static boolean hasReason(InstanceInfo info, String stage, String reason) {
        return reason(info, stage).equals(reason)
                || (stage.isEmpty()
                        && parked(info).stream().anyMatch(at -> reason(info, at).equals(reason)));
    }

    static List<String> stagesIn(InstanceInfo info, Set<String> states) {
        return info.stages().stream()
                .filter(stage -> states.contains(stage.state()))
                .map(InstanceInfo.Stage::name)
                .toList();
    }
}
