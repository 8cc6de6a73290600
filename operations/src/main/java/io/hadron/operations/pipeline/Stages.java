package io.hadron.operations.pipeline;

import io.hadron.client.admin.InstanceInfo;
import java.util.List;
import java.util.Set;

/** Finds the stages at which an instance stands. */
public final class Stages {

    private Stages() {}

    public static List<String> parked(InstanceInfo info) {
        return stagesIn(info, Set.of("PARKED"));
    }

    /** Returns the parked stages, or else the stages that are ready or running. */
    public static List<String> at(InstanceInfo info) {
        List<String> parked = parked(info);
        return parked.isEmpty() ? stagesIn(info, Set.of("READY", "RUNNING")) : parked;
    }

    /** Returns the last reason at a stage; empty = at the parked stages, or else at any. */
    static String reason(InstanceInfo info, String stage) {
        List<String> among = stage.isEmpty() ? parked(info) : List.of(stage);
        String reason = lastReason(info, among);
        // An older node lists only the instance's last reason, which may be another stage's.
        return reason.isEmpty() && stage.isEmpty() ? lastReason(info, List.of()) : reason;
    }

    private static String lastReason(InstanceInfo info, List<String> among) {
        return info.timeline().reversed().stream()
                .filter(step -> !step.text().isEmpty() && !step.kind().equals("DEAD_LETTERED"))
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

    private static List<String> stagesIn(InstanceInfo info, Set<String> states) {
        return info.stages().stream()
                .filter(stage -> states.contains(stage.state()))
                .map(InstanceInfo.Stage::name)
                .toList();
    }
}
