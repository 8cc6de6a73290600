package io.hadron.operations.pipeline;

import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import java.util.List;
import java.util.Set;

/** Describes an instance just after its cancellation. */
final class Compensation {

    private Compensation() {}

    /** Returns a sentence without its subject, which is the instance. */
    static String progress(InstanceDetails details) {
        InstanceInfo info = details.info();
        if (info.ended() != null) {
            return ended(info);
        }
        InstanceInfo.Step undecided = Stages.undecided(info).orElse(null);
        if (undecided != null) {
            return "is parked at " + undecided.stage() + ", " + undecided.text() + ".";
        }
        String unknown = String.join(", ", Stages.uncertain(details));
        if (!unknown.isEmpty()) {
            return "is parked at "
                    + unknown
                    + ", whose outcome is unknown. The compensation waits until you resolve or retry it.";
        }
        String running = String.join(", ", Stages.stagesIn(info, Set.of("RUNNING")));
        if (!running.isEmpty()) {
            return "waits for the running attempt of "
                    + running
                    + ". If that attempt completes the instance, no further stage compensates.";
        }
        List<String> triedOn =
                Stages.stagesIn(info, Set.of("READY")).stream()
                        .filter(stage -> details.task(stage).uncertain())
                        .toList();
        if (!triedOn.isEmpty()) {
            return "first tries "
                    + String.join(", ", triedOn)
                    + " again with the same idempotency key, because its outcome is unknown.";
        }
        String at = String.join(", ", Stages.at(info));
        if (at.isEmpty()) {
            return "stays open until its onFailure stages have run.";
        }
        if (info.state().equals("WAITING")) {
            return "still waits at "
                    + at
                    + ", which belongs to its compensation. To end it at once, cancel with --abandon.";
        }
        return Stages.parked(info).isEmpty()
                ? "stays open to compensate with " + at + "."
                : "is parked at " + at + ", which compensates: retry it, or cancel with --abandon.";
    }

    private static String ended(InstanceInfo info) {
        if (!info.state().equals("CANCELLED")) {
            return "has ended as " + info.state() + ".";
        }
        List<String> done =
                info.timeline().reversed().stream()
                        .takeWhile(
                                step -> !Set.of("COMPENSATING", "CANCELLED").contains(step.kind()))
                        .filter(step -> step.kind().equals("DONE"))
                        .map(InstanceInfo.Step::stage)
                        .toList()
                        .reversed();
        return done.isEmpty()
                ? "has ended, and this order has compensated nothing: no onFailure stage was left to run."
                : "has ended after " + String.join(", ", done) + ".";
    }
}
