package io.hadron.cli.pipeline;

import io.hadron.cli.output.Table;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.Figures;
import io.hadron.operations.pipeline.Stages;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells in a few lines what has happened to an instance, who did it, and what it waits for. */
public final class Timeline {
    private final String pipeline;
    private final InstanceInfo info;
    private final @Nullable PipelineInfo figures;
    private final DateTimeFormatter clock;
    private final int width;
    private final StringBuilder out = new StringBuilder();

    private Timeline(String pipeline, InstanceInfo info, @Nullable PipelineInfo figures) {
        this.pipeline = pipeline;
        this.info = info;
        this.figures = figures;
        ZoneId zone = ZoneId.systemDefault();
        boolean today =
                LocalDate.ofInstant(info.started(), zone)
                        .equals(LocalDate.ofInstant(info.now(), zone));
        this.clock =
                DateTimeFormatter.ofPattern(
                                today ? "HH:mm:ss.SSS" : "yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT)
                        .withZone(zone);
        this.width =
                info.stages().stream().mapToInt(stage -> stage.name().length()).max().orElse(0);
    }

    /**
     * @param figures of the pipeline, which tell whether it is paused or lacks workers; null =
     *     unknown
     */
    public static String text(String pipeline, InstanceInfo info, @Nullable PipelineInfo figures) {
        return new Timeline(pipeline, info, figures).write();
    }

    private String write() {
        boolean parked = !Stages.parked(info).isEmpty();
        out.append(Table.oneLine(head(parked))).append('\n');
        line(info.started(), "", "started");
        Map<String, Integer> attempts = new HashMap<>();
        for (InstanceInfo.Step step : info.timeline()) {
            Integer before =
                    step.kind().equals("FAILED")
                            ? attempts.put(step.stage(), step.attempt())
                            : attempts.remove(step.stage());
            int skipped = before == null ? 0 : step.attempt() - before - 1;
            line(
                    step.at(),
                    step.stage(),
                    words(step)
                            + (step.kind().equals("FAILED") && skipped > 0
                                    ? "   (" + skipped + " more before it)"
                                    : ""));
        }
        waits();
        if (figures != null) {
            figures.problems()
                    .forEach(problem ->
                            out.append("Problem: ").append(Table.oneLine(problem)).append('\n'));
        }
        if (parked) {
            boolean oversize =
                    info.timeline().stream()
                            .anyMatch(step ->
                                    step.kind().equals("PARKED")
                                            && step.text().endsWith("can only be cancelled"));
            out.append(oversize ? "Next: hadron pipeline cancel " : "Next: hadron pipeline retry ")
                    .append(pipeline)
                    .append(' ')
                    .append(info.id())
                    .append('\n');
        }
        if (figures != null && figures.paused()) {
            out.append("Paused: hadron pipeline resume ").append(pipeline).append('\n');
        }
        return out.toString();
    }

    private String head(boolean parked) {
        InstanceInfo.Origin event = info.event();
        List<String> about = new ArrayList<>();
        if (event.type() != null || event.id() != null) {
            about.add(
                    (Objects.requireNonNullElse(event.type(), "")
                                    + (event.id() == null ? "" : " id " + event.id()))
                            .strip());
        }
        if (event.key() != null) {
            about.add("key " + event.key());
        }
        Instant end = Objects.requireNonNullElse(info.ended(), info.now());
        return pipeline
                + " "
                + info.id()
                + (info.run() > 1 ? "#" + info.run() : "")
                + "  "
                + (parked ? "PARKED" : info.state())
                + (Stages.at(info).isEmpty() ? "" : " at " + String.join(", ", Stages.at(info)))
                + (about.isEmpty() ? "" : "  " + String.join(", ", about))
                + "  revision "
                + info.revision()
                + (info.ended() == null ? "  open " : "  took ")
                + Figures.age(Duration.between(info.started(), end).toMillis());
    }

    private String words(InstanceInfo.Step step) {
        String took = Figures.age(step.took().toMillis());
        return switch (step.kind()) {
            case "DONE" ->
                    "done in "
                            + took
                            + " by "
                            + step.who()
                            + (step.attempt() > 1 ? ", attempt " + step.attempt() : "")
                            + outputs(step);
            case "FAILED" ->
                    "attempt "
                            + step.attempt()
                            + " by "
                            + step.who()
                            + ", "
                            + took
                            + "  \""
                            + step.text()
                            + "\"";
            case "PARKED" -> step.text().isEmpty() ? "parked" : "parked: " + step.text();
            case "RETRIED" -> "retried by " + step.who();
            case "CANCELLED" -> "cancelled by " + step.who();
            case "RERUN" -> "run " + step.attempt() + " ordered by " + step.who();
            case "DEAD_LETTERED" -> "given up; the event goes to " + step.text();
            default -> step.kind() + " " + step.text();
        };
    }

    /** Only the places of the last completion are kept. */
    private String outputs(InstanceInfo.Step step) {
        int last = -1;
        for (int i = 0; i < info.timeline().size(); i++) {
            InstanceInfo.Step other = info.timeline().get(i);
            last = other.kind().equals("DONE") && other.stage().equals(step.stage()) ? i : last;
        }
        if (info.timeline().indexOf(step) != last) {
            return "";
        }
        return info.stages().stream()
                .filter(stage -> stage.name().equals(step.stage()))
                .flatMap(stage -> stage.outputs().stream())
                .map(output ->
                        "  -> "
                                + output.name()
                                + " "
                                + output.stream()
                                + "/"
                                + output.partition()
                                + (output.offset() >= 0
                                        ? "/" + output.offset()
                                        : output.placed() ? "" : " (on its way)"))
                .collect(Collectors.joining());
    }

    private void waits() {
        switch (info.state()) {
            case "BEHIND_KEY" ->
                    line(
                            null,
                            "",
                            "waits for " + info.behind() + ", an earlier instance of its key");
            case "DELAYED" -> line(null, "", "its event is delayed until " + info.delayedUntil());
            case "QUEUED" -> line(null, "", "waits until fewer than maxParallel instances run");
            default -> {}
        }
        for (InstanceInfo.Stage stage :
                info.ended() == null ? info.stages() : List.<InstanceInfo.Stage>of()) {
            if (stage.state().equals("RUNNING")) {
                line(
                        stage.at(),
                        stage.name(),
                        "attempt " + stage.attempts() + " is running at " + stage.worker());
            } else if (stage.state().equals("READY")) {
                line(null, stage.name(), ready(stage));
            } else if (!stage.waitsFor().isEmpty()) {
                line(null, stage.name(), "waits for " + String.join(", ", stage.waitsFor()));
            }
        }
    }

    private String ready(InstanceInfo.Stage stage) {
        if (stage.at() != null && stage.at().isAfter(info.now())) {
            return "attempt "
                    + (stage.attempts() + 1)
                    + " is due in "
                    + Figures.age(Duration.between(info.now(), stage.at()).toMillis());
        }
        if (figures != null && figures.paused()) {
            return "waits, because the pipeline is paused";
        }
        boolean none =
                figures != null
                        && figures.stages().stream()
                                .anyMatch(each ->
                                        each.name().equals(stage.name())
                                                && each.workers().isEmpty());
        return none ? "waits for a worker; none is connected" : "waits for a free worker";
    }

    private void line(@Nullable Instant at, String stage, String text) {
        String time = at == null ? " ".repeat(clock.format(info.now()).length()) : clock.format(at);
        out.append(time)
                .append("  ")
                .append(stage.isEmpty() ? "" : stage + " ".repeat(width - stage.length() + 2))
                .append(Table.oneLine(text))
                .append('\n');
    }
}
