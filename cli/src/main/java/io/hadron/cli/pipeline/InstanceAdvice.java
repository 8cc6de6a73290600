package io.hadron.cli.pipeline;

import io.hadron.cli.table.Table;
import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.StoredTexts;
import io.hadron.operations.StoredTexts.StepCause;
import io.hadron.operations.pipeline.Stages;
import io.hadron.proto.batch.KeyHash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The lines below a timeline: what holds the instance up, and the commands that move it on.
 *
 * @param figures of the pipeline; null = unknown
 * @param partitions of the input; 0 = unknown
 */
record InstanceAdvice(
        String pipeline, InstanceDetails details, @Nullable PipelineInfo figures, int partitions) {
    /** Nodes cut a key after this many bytes. */
    private static final int KEY_BYTES = 256;

    private static final String PARTITIONER =
            "Clients built on librdkafka need partitioner=murmur2_random.";

    static boolean awaitsEvent(InstanceInfo info) {
        return info.stages().stream()
                .anyMatch(stage ->
                        !stage.awaits().isEmpty()
                                && Set.of("WAITING", "PARKED").contains(stage.state()));
    }

    private InstanceInfo info() {
        return details.info();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (figures != null) {
            figures.problems().forEach(problem -> lines.add("Problem: " + Table.oneLine(problem)));
        }
        if (info().state().equals("DEAD_LETTERED")) {
            lines.add(
                    "To send its letter back, find it with: hadron dlq show Pipeline/" + pipeline);
        }
        if (info().ended() != null) {
            return lines;
        }
        for (InstanceInfo.Stage stage : info().stages()) {
            if (!stage.awaits().isEmpty() && stage.state().equals("WAITING")) {
                lines.add("To end " + stage.name() + ": " + publish(stage));
            }
        }
        if (awaitsEvent(info()) && isMisplaced()) {
            lines.add(
                    "Below feature level 13, publish to partition "
                            + partition()
                            + " instead, as the publisher of the first event did. "
                            + PARTITIONER);
        } else if (awaitsEvent(info())
                && partitions > 1
                && info().event().key() != null
                && figures != null
                && figures.instances().unclaimed() > 0) {
            lines.add(
                    "If the event was sent already, look for it among the findings of hadron doctor. Below feature level 13, it must lie behind "
                            + info().id()
                            + " in the same partition. "
                            + PARTITIONER);
        }
        for (String stage : Stages.at(info())) {
            if (info().cancelling() && details.task(stage).uncertain()) {
                lines.add("The cancel waits until the outcome of " + stage + " is known.");
            }
        }
        if (!Stages.parked(info()).isEmpty()) {
            addForParked(lines);
        }
        if (figures != null && figures.paused()) {
            lines.add("Paused: hadron pipeline resume " + pipeline);
        }
        return lines;
    }

    private void addForParked(List<String> lines) {
        InstanceInfo.Step undecided = Stages.undecided(info()).orElse(null);
        if (undecided != null) {
            lines.add("To run " + undecided.stage() + ": " + command("retry"));
            lines.add("To let the work stand: " + command("cancel") + " --abandon");
            return;
        }
        if (hasReason(StepCause.EVENT_NOT_KEPT)) {
            lines.add(
                    "The event came before feature level 13, so its value was not kept. At that level (hadron cluster upgrade), cancel the instance and publish the event again.");
            lines.add("Next: " + command("cancel"));
            return;
        }
        if (info().event().key() == null && hasReason(StepCause.WAIT_WITHOUT_KEY)) {
            lines.add("Publish the event again with a key; a retry fails in the same way.");
            lines.add("Next: " + command("cancel"));
            return;
        }
        for (InstanceInfo.Stage stage : info().stages()) {
            if (!stage.awaits().isEmpty() && stage.state().equals("PARKED")) {
                lines.add(
                        "A retry of "
                                + stage.name()
                                + " takes an event that came late, or waits again. To send one: "
                                + publish(stage));
            }
        }
        if (hasReason(StepCause.AWAITED_EVENT_NOT_KEPT)) {
            lines.add(
                    "That event came before feature level 13, and was not kept. At that level (hadron cluster upgrade), send it again, then retry.");
        }
        for (InstanceInfo.Step step : info().timeline()) {
            if (StoredTexts.isLoopAtMax(step) && Stages.parked(info()).contains(step.stage())) {
                lines.add(
                        "To end the loop and go on: "
                                + command("resolve")
                                + " "
                                + step.stage()
                                + " --outputs JSON");
                lines.add(
                        "  Optional outputs that JSON leaves out keep the values of the last round.");
            }
        }
        List<String> uncertain = Stages.uncertain(details);
        uncertain.forEach(stage -> addForUnknown(lines, stage));
        if (!uncertain.isEmpty()) {
            lines.add(
                    "A retry uses the same key, so it is safe if the other system drops repeats.");
        }
        lines.add("Next: " + command("retry"));
        if (figures != null && figures.revision() > info().revision()) {
            lines.add(
                    "Or with the newer revision "
                            + figures.revision()
                            + ": "
                            + command("retry")
                            + " --latest");
        }
    }

    private void addForUnknown(List<String> lines, String stage) {
        Integer index = details.task(stage).index();
        String resolve =
                command("resolve") + " " + stage + (index == null ? "" : " --index " + index);
        lines.add(
                "The work of "
                        + stage
                        + " may have been done. Look its idempotency key up in the other system.");
        lines.add("  If it was done: " + resolve + " --outputs JSON");
        lines.add("  If it was not:  " + resolve + " --reject WHY");
    }

    private boolean hasReason(StepCause cause) {
        return info().timeline().stream().anyMatch(step -> StoredTexts.causeOf(step) == cause);
    }

    private String command(String verb) {
        return "hadron pipeline " + verb + " " + pipeline + " " + info().id();
    }

    /** Tells whether another partitioner has placed the instance's event. */
    private boolean isMisplaced() {
        String key = info().event().key();
        return partitions > 1
                && key != null
                && isWholeText(key)
                && KeyHash.partition(key.getBytes(StandardCharsets.UTF_8), partitions)
                        != partition();
    }

    private int partition() {
        return Integer.parseInt(info().id().substring(0, info().id().indexOf('/')));
    }

    private String publish(InstanceInfo.Stage stage) {

        // The choice among types is a decision, such as between approved and rejected.
        String type = stage.awaits().getFirst();
        boolean one = stage.awaits().size() == 1 && !type.contains("*") && !type.contains(">");
        return "hadron pub "
                + (figures == null ? "STREAM" : figures.input())
                + " '{}'"
                + option("--type", one ? type : null, "TYPE")
                + option("--key", info().event().key(), "KEY");
    }

    private static boolean isWholeText(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length < KEY_BYTES
                && value.matches("[^\\p{C}\\x{FFFD}]*");
    }

    /** Quotes a value for the shell. A hidden, cut or unprintable value becomes the placeholder. */
    private static String option(String name, @Nullable String value, String placeholder) {
        if (value == null || !isWholeText(value)) {
            return " " + name + " " + placeholder;
        }
        return " "
                + name
                + (value.matches("\\w[\\w./:-]*")
                        ? " " + value
                        : "='" + value.replace("'", "'\\''") + "'");
    }
}
