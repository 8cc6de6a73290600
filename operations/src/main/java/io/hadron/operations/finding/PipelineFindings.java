package io.hadron.operations.finding;

import io.hadron.client.admin.Admin;
import io.hadron.client.admin.PipelineHealth;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Names;
import io.hadron.core.text.Plural;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.finding.Finding.Kind;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules for pipelines. An operator's pause is intended, and no finding. */
final class PipelineFindings {
    private PipelineFindings() {}

    /**
     * A following pipeline takes neither workers nor orders. Its mirror has the findings of its
     * copy.
     */
    static List<Finding> of(Admin admin, String namespace) {
        List<Finding> found = of(admin.pipelines().health(namespace));
        if (found.isEmpty()) {
            return found;
        }
        Set<String> following =
                admin.get("Pipeline", namespace, "").stream()
                        .filter(each -> DocumentViews.of(each).isMirror())
                        .map(each -> each.ref().toString())
                        .collect(Collectors.toSet());
        return found.stream().filter(finding -> !following.contains(finding.object())).toList();
    }

    static List<Finding> of(List<PipelineHealth> pipelines) {
        List<Finding> found = new ArrayList<>();
        for (PipelineHealth health : pipelines) {
            PipelineInfo pipeline = health.info();
            String name = pipeline.name();
            pipeline.unanswered().entrySet().stream()
                    .findFirst()
                    .ifPresent(first ->
                            found.add(
                                    Finding.unchecked(
                                            "Pipeline/" + name,
                                            "Partition "
                                                    + first.getKey()
                                                    + " of the pipeline "
                                                    + name,
                                            first.getValue())));
            if (!pipeline.problems().isEmpty()) {
                found.add(
                        Kind.CANNOT_WRITE
                                .at(
                                        "Pipeline/" + name,
                                        "The pipeline "
                                                + name
                                                + " is held up: "
                                                + pipeline.problems().getFirst())
                                .advise(
                                        "Remove that cause; the pipeline then goes on.",
                                        "hadron describe Pipeline/" + name));
            }
            pipeline.stages().forEach(stage -> add(found, health, stage));
            health.uncertain().forEach((stage, count) -> found.add(unknown(name, stage, count)));
            for (PipelineHealth.Strays strays : health.strays()) {
                found.add(
                        switch (strays.kind()) {
                            case "HELD" -> held(name);
                            case "OLD_REVISION" -> oldRevision(name, strays);
                            case "ONLY_UNTYPED" -> untypedInput(pipeline, strays);
                            case "MALFORMED" -> malformedEvents(pipeline, strays);
                            default -> stray(pipeline, strays);
                        });
            }
        }
        return found;
    }

    private static void add(List<Finding> found, PipelineHealth health, PipelineInfo.Stage stage) {
        PipelineInfo pipeline = health.info();
        String object = "Pipeline/" + pipeline.name();
        String subject = "The stage " + stage.name() + " of " + pipeline.name() + " has ";
        if (stage.parked() > 0) {
            // An each stage has several tasks for one instance.
            String unit = stage.isWait() ? "parked instance" : "parked task";
            found.add(
                    Kind.PARKED_STAGE
                            .at(
                                    object,
                                    subject
                                            + Plural.of(stage.parked(), unit)
                                            + "."
                                            + droppedTriggers(pipeline))
                            .advise(
                                    health.uncertain().containsKey(stage.name())
                                            ? "Read the reasons, remove their cause, then retry or resolve. A plain cancel undoes nothing."
                                            : "Read the reasons, remove their cause, then retry or cancel.",
                                    "hadron pipeline instances "
                                            + pipeline.name()
                                            + " --parked --stage "
                                            + stage.name())
                            .withCount(stage.parked())
                            .with(FindingClue.ofStage(stage.name())));
        }
        // A worker over HTTP has no channel while it holds a long task.
        if (stage.waiting() > 0
                && stage.inFlight() == 0
                && stage.workers().isEmpty()
                && !pipeline.paused()) {
            found.add(
                    Kind.NO_WORKER
                            .at(
                                    object,
                                    subject
                                            + Plural.of(stage.waiting(), "waiting task")
                                            + ", and no worker.")
                            .advise(
                                    "Start a worker for it, or pause the pipeline.",
                                    "hadron describe " + object)
                            .withCount(stage.waiting())
                            .with(FindingClue.ofStage(stage.name())));
        }
    }

    /** Any pipeline counts repeated ids, but only one that finds keys can be {@code unique}. */
    private static String droppedTriggers(PipelineInfo pipeline) {
        long duplicates = pipeline.instances().duplicates();
        return duplicates == 0 || pipeline.instances().keyedOpen() == 0
                ? ""
                : " With unique: key, later triggers with a parked instance's key are dropped, such as the next runs of a schedule. The pipeline has dropped "
                        + Plural.of(duplicates, "duplicate")
                        + " since it was created.";
    }

    private static Finding held(String pipeline) {
        return Kind.AWAITS_RESUME
                .at(
                        "Pipeline/" + pipeline,
                        "A restore, forced promotion or forced recovery has paused the pipeline "
                                + pipeline
                                + ".")
                .advise(
                        "Publish the lost events again, repeat the lost cancellations, and resume it. A lost trigger gets new idempotency keys, so first check whether its work was done. A wait whose time has passed then parks its instance, unless its event is there.",
                        "hadron pipeline resume " + pipeline);
    }

    private static Finding unknown(String pipeline, String stage, long count) {
        return Kind.UNKNOWN_OUTCOME
                .at(
                        "Pipeline/" + pipeline,
                        "The stage "
                                + stage
                                + " of "
                                + pipeline
                                + " has "
                                + Plural.of(count, "parked task")
                                + " of unknown outcome. The work may have been done.")
                .advise(
                        "Look each idempotency key up in the other system, then resolve or retry.",
                        "hadron pipeline instances " + pipeline + " --parked --stage " + stage)
                .withCount(count)
                .with(FindingClue.ofStage(stage));
    }

    private static Finding untypedInput(PipelineInfo pipeline, PipelineHealth.Strays last) {
        return Kind.UNTYPED_INPUT
                .at(
                        "Pipeline/" + pipeline.name(),
                        "The pipeline "
                                + pipeline.name()
                                + " has triggers, but reads only records without a type, which start nothing: "
                                + Plural.of(last.count(), "record")
                                + ". The last one is "
                                + pipeline.input()
                                + "/"
                                + last.key()
                                + ".")
                .advise(
                        "Send the type in the header ce_type, or remove the triggers. A structured CloudEvent needs valid JSON with a type, the header content-type: application/cloudevents+json, and feature level "
                                + FeatureLevel.HANDLERS
                                + ".",
                        "hadron peek " + pipeline.input() + " --last 1")
                .withCount(last.count());
    }

    private static Finding malformedEvents(PipelineInfo pipeline, PipelineHealth.Strays last) {
        return Kind.UNCLAIMED_EVENTS
                .at(
                        "Pipeline/" + pipeline.name(),
                        "The pipeline "
                                + pipeline.name()
                                + " has passed by "
                                + Plural.of(last.count(), "malformed CloudEvent")
                                + ". The last one is "
                                + pipeline.input()
                                + "/"
                                + last.key()
                                + ".")
                .advise(
                        "Send such an event again as valid JSON with a type, and with at most 256 KiB of attributes.",
                        "hadron peek "
                                + pipeline.input()
                                + " --partition "
                                + last.key().replace("/", " --from ")
                                + " --count 1")
                .withCount(last.count());
    }

    /** The type of such a report is the reason. */
    private static Finding oldRevision(String pipeline, PipelineHealth.Strays last) {
        return Kind.OLD_REVISION
                .at(
                        "Pipeline/" + pipeline,
                        "In "
                                + Plural.of(last.count(), "round")
                                + ", an instance of "
                                + pipeline
                                + " could not move to the newest revision"
                                + (last.key().isEmpty() ? "" : ". The last one is " + last.key())
                                + (last.type().isEmpty() ? "." : ": " + last.type()))
                .advise(
                        "Change the document so that it fits the open instances, or let them end with their revision.",
                        "hadron pipeline instances " + pipeline + " --open")
                .withCount(last.count());
    }

    private static Finding stray(PipelineInfo pipeline, PipelineHealth.Strays strays) {
        record Words(Kind kind, String what, String advice) {}
        Words words =
                switch (strays.kind()) {
                    case "TWIN" ->
                            new Words(
                                    Kind.EVADED_UNIQUE,
                                    " that evaded unique: key in another partition",
                                    "Cancel the second instance, and give all producers one partitioner; librdkafka needs partitioner=murmur2_random.");
                    case "LATE" ->
                            new Words(
                                    Kind.UNCLAIMED_EVENTS,
                                    " that no round of a loop took",
                                    strays.type().isEmpty()
                                            ? "Their instance has ended with events in its queue. Send them to a new instance."
                                            : "Send such an event again when its instance waits. To keep events for later rounds, set await.queue.");
                    case "OVERFLOW" ->
                            new Words(
                                    Kind.UNCLAIMED_EVENTS,
                                    " for a wait whose queue was full",
                                    "Send such an event again when its instance has caught up.");
                    case "KEYLESS" ->
                            new Words(
                                    Kind.UNCLAIMED_EVENTS,
                                    " of an awaited type without a key",
                                    "Send such an event again with the key of its instance.");
                    case "UNTYPED" ->
                            new Words(
                                    Kind.UNCLAIMED_EVENTS,
                                    " without a type for the key of a waiting instance",
                                    "Send such an event again with its type; Kafka's producers put it into the header ce_type.");
                    default ->
                            new Words(
                                    Kind.UNCLAIMED_EVENTS,
                                    " of an awaited type that no instance took",
                                    "Check the key, and whether its instance had ended. For events that come before their trigger, set earlyEvents.");
                };
        boolean ofInstance = Set.of("LATE", "OVERFLOW").contains(strays.kind());
        return words.kind
                .at(
                        "Pipeline/" + pipeline.name(),
                        "The pipeline "
                                + pipeline.name()
                                + " has read "
                                + Plural.of(strays.count(), "event")
                                + words.what
                                + ". The last one came at "
                                + strays.at().truncatedTo(ChronoUnit.SECONDS)
                                + ifKnown(
                                        ofInstance ? ", for the instance " : ", with the key ",
                                        strays.key())
                                + ifKnown(", of the type ", strays.type())
                                + ifKnown(", from ", strays.producer())
                                + ".")
                .advise(words.advice, "hadron pipeline instances " + pipeline.name() + " --open")
                .withCount(strays.count())
                .with(
                        FindingClue.ofEvent(
                                pipeline.input(),
                                ofInstance ? "" : strays.key(),
                                strays.producer()));
    }

    private static String ifKnown(String words, String value) {
        return value.isEmpty() ? "" : words + Names.quoted(value);
    }
}
