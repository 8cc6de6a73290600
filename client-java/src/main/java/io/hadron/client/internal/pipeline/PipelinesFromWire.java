package io.hadron.client.internal.pipeline;

import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceOverview;
import io.hadron.client.admin.PipelineHealth;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.client.admin.PipelineOverview;
import io.hadron.proto.wire.InstanceLink;
import io.hadron.proto.wire.InstanceNote;
import io.hadron.proto.wire.InstanceRow;
import io.hadron.proto.wire.InstanceStage;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.OutputPlace;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.StageFigures;
import io.hadron.proto.wire.Stray;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the answers about pipelines to the types of the API. */
final class PipelinesFromWire {
    /**
     * Streams may mix both kinds of records, so a recent event with a type clears the suspicion.
     */
    private static final long ONLY_UNTYPED_MS = 3_600_000;

    private PipelinesFromWire() {}

    static PipelineOverview overview(
            PipelineHead head, List<PipelineFigures> parts, Map<Integer, String> unanswered) {
        Map<String, Long> uncertain = new TreeMap<>();
        Map<String, Long> heldBack = new TreeMap<>();
        Set<String> calls = new TreeSet<>();
        Map<String, List<Stray>> strays = new TreeMap<>();
        for (PipelineFigures part : parts) {
            for (StageFigures stage : part.getStagesList()) {
                if (stage.getUncertain() > 0) {
                    uncertain.merge(stage.getName(), stage.getUncertain(), Long::sum);
                }
                if (stage.getHeldBack() > 0) {
                    heldBack.merge(stage.getName(), stage.getHeldBack(), Long::sum);
                }
                if (stage.getCall()) {
                    calls.add(stage.getName());
                }
            }

            part.getStraysList()
                    .forEach(stray ->
                            strays.computeIfAbsent(stray.getKind(), kind -> new ArrayList<>())
                                    .add(withInstance(stray, part.getPartition())));
        }
        List<Stray> untyped = onlyUntyped(parts);
        if (!untyped.isEmpty()) {
            strays.put(untyped.get(0).getKind(), untyped);
        }
        List<Stray> malformed = malformed(parts);
        if (!malformed.isEmpty()) {
            strays.put(malformed.get(0).getKind(), malformed);
        }
        if (parts.stream().anyMatch(PipelineFigures::getHeld)) {
            strays.put("HELD", List.of(Stray.newBuilder().setKind("HELD").build()));
        }
        return new PipelineOverview(
                new PipelineHealth(
                        pipeline(head, parts, unanswered),
                        Collections.unmodifiableMap(uncertain),
                        strays.values().stream().map(PipelinesFromWire::strays).toList()),
                Collections.unmodifiableMap(heldBack),
                Collections.unmodifiableSet(calls));
    }

    private static List<Stray> onlyUntyped(List<PipelineFigures> parts) {
        long typedMs =
                parts.stream().mapToLong(part -> part.getUntyped().getTypedAtMs()).max().orElse(0);
        return parts.stream()
                .filter(part -> part.getUntyped().getCount() > 0)
                .filter(part ->
                        typedMs == 0 || part.getUntyped().getAtMs() > typedMs + ONLY_UNTYPED_MS)
                .map(part ->
                        Stray.newBuilder()
                                .setKind("ONLY_UNTYPED")
                                .setCount(part.getUntyped().getCount())
                                .setKey(
                                        part.getPartition()
                                                + "/"
                                                + part.getUntyped().getLastOffset())
                                .setAtMs(part.getUntyped().getAtMs())
                                .build())
                .toList();
    }

    private static List<Stray> malformed(List<PipelineFigures> parts) {
        List<Stray> all = new ArrayList<>();
        for (PipelineFigures part : parts) {
            Stray stray = part.getUntyped().getMalformed();
            if (stray.getCount() > 0) {
                all.add(
                        stray.toBuilder()
                                .setKind("MALFORMED")
                                .setKey(part.getPartition() + "/" + stray.getKey())
                                .build());
            }
        }
        return all;
    }

    /** Some kinds have the offset of an instance in place of a key. */
    private static Stray withInstance(Stray stray, int partition) {
        return !stray.getKey().isEmpty()
                        && List.of("LATE", "OVERFLOW", "OLD_REVISION").contains(stray.getKind())
                ? stray.toBuilder().setKey(partition + "/" + stray.getKey()).build()
                : stray;
    }

    private static PipelineHealth.Strays strays(List<Stray> parts) {
        Stray last = Collections.max(parts, Comparator.comparingLong(Stray::getAtMs));
        return new PipelineHealth.Strays(
                last.getKind(),
                sum(parts, Stray::getCount),
                last.getKey(),
                last.getType(),
                last.getProducer(),
                Instant.ofEpochMilli(last.getAtMs()));
    }

    private static PipelineInfo pipeline(
            PipelineHead head, List<PipelineFigures> parts, Map<Integer, String> unanswered) {
        Map<String, List<StageFigures>> stages = new LinkedHashMap<>();
        head.getStagesList().forEach(stage -> stages.put(stage, new ArrayList<>()));
        parts.forEach(part ->
                part.getStagesList()
                        .forEach(stage ->
                                stages.computeIfAbsent(stage.getName(), name -> new ArrayList<>())
                                        .add(stage)));
        PipelineInfo.Instances instances =
                new PipelineInfo.Instances(
                        sum(parts, PipelineFigures::getOpen),
                        sum(parts, PipelineFigures::getRunning),
                        sum(parts, PipelineFigures::getParked),
                        sum(parts, PipelineFigures::getStarted),
                        sum(parts, PipelineFigures::getDone),
                        sum(parts, PipelineFigures::getCancelled),
                        sum(parts, PipelineFigures::getDeadLettered),
                        sum(parts, PipelineFigures::getLost),
                        sum(parts, PipelineFigures::getUnmatched),
                        sum(parts, PipelineFigures::getAwaiting),
                        sum(parts, PipelineFigures::getCompensated),
                        sum(parts, PipelineFigures::getDuplicates),
                        sum(parts, PipelineFigures::getUnclaimed),
                        sum(parts, PipelineFigures::getKeyedOpen));
        return new PipelineInfo(
                head.getName(),
                head.getInput(),
                head.getRevision(),
                parts.stream().anyMatch(PipelineFigures::getPaused),
                sum(parts, PipelineFigures::getLag),
                sum(parts, PipelineFigures::getUnplaced),
                instances,
                stages.entrySet().stream()
                        .map(stage -> stage(head, stage.getKey(), stage.getValue()))
                        .toList(),
                parts.stream()
                        .map(PipelineFigures::getProblem)
                        .filter(problem -> !problem.isEmpty())
                        .distinct()
                        .toList(),
                Collections.unmodifiableMap(unanswered));
    }

    private static PipelineInfo.Stage stage(
            PipelineHead head, String name, List<StageFigures> parts) {
        // A worker is on every partition, and several workers may have one name.
        Map<String, Long> most = new TreeMap<>();
        parts.forEach(part ->
                part.getWorkersList().stream()
                        .collect(Collectors.groupingBy(worker -> worker, Collectors.counting()))
                        .forEach((worker, count) -> most.merge(worker, count, Math::max)));
        List<String> workers =
                most.entrySet().stream()
                        .flatMap(worker ->
                                Collections.nCopies(worker.getValue().intValue(), worker.getKey())
                                        .stream())
                        .toList();
        return new PipelineInfo.Stage(
                name,
                sum(parts, StageFigures::getWaiting),
                sum(parts, StageFigures::getBackingOff),
                sum(parts, StageFigures::getInFlight),
                sum(parts, StageFigures::getParked),
                sum(parts, StageFigures::getDone),
                sum(parts, StageFigures::getFailed),
                Duration.ofMillis(
                        parts.stream().mapToLong(StageFigures::getOldestAgeMs).max().orElse(0)),
                workers,
                head.getWaitsList().contains(name)
                        || parts.stream().anyMatch(StageFigures::getWait),
                sum(parts, StageFigures::getAwaiting),
                sum(parts, StageFigures::getSkipped));
    }

    private static <T> long sum(List<T> parts, ToLongFunction<T> figure) {
        return parts.stream().mapToLong(figure).sum();
    }

    static List<InstanceInfo> instances(int partition, InstancesResponse page) {
        return page.getInstancesList().stream()
                .map(row -> instance(partition, row, page.getNowMs()))
                .toList();
    }

    static InstanceOverview overview(int partition, InstancesResponse answer) {
        InstanceRow row = answer.getInstances(0);
        Map<String, Integer> rounds = new LinkedHashMap<>();
        Map<String, InstanceOverview.Call> calls = new LinkedHashMap<>();
        for (InstanceStage stage : row.getStagesList()) {
            if (stage.getRound() > 0) {
                rounds.put(stage.getName(), stage.getRound());
            }
            if (!stage.getCalls().isEmpty()) {
                calls.put(
                        stage.getName(),
                        new InstanceOverview.Call(
                                stage.getCalls(),
                                stage.getChildrenList().stream()
                                        .map(PipelinesFromWire::link)
                                        .toList()));
            }
        }
        return new InstanceOverview(
                details(partition, answer),
                Collections.unmodifiableMap(rounds),
                row.hasCaller() ? link(row.getCaller()) : null,
                Collections.unmodifiableMap(calls),
                time(row.getDeadlineMs()),
                row.getTenantFull());
    }

    private static InstanceOverview.Link link(InstanceLink link) {
        return new InstanceOverview.Link(
                link.getPipeline(),
                link.hasOffset() ? link.getPartition() + "/" + link.getOffset() : null,
                link.getStage(),
                link.hasIndex() ? link.getIndex() : null,
                link.getState());
    }

    private static InstanceDetails details(int partition, InstancesResponse answer) {
        InstanceRow row = answer.getInstances(0);
        Map<String, InstanceDetails.Task> tasks = new LinkedHashMap<>();
        for (InstanceStage stage : row.getStagesList()) {
            tasks.put(
                    stage.getName(),
                    new InstanceDetails.Task(
                            List.copyOf(stage.getInputsList()),
                            stage.getUncertain(),
                            stage.getIdempotencyKey(),
                            stage.hasIndex() ? stage.getIndex() : null));
        }
        return new InstanceDetails(
                instance(partition, row, answer.getNowMs()),
                Collections.unmodifiableMap(tasks),
                row.hasEventMs() ? Instant.ofEpochMilli(row.getEventMs()) : null);
    }

    private static InstanceInfo instance(int partition, InstanceRow row, long nowMs) {
        boolean ended = List.of("DONE", "CANCELLED", "DEAD_LETTERED").contains(row.getPhase());
        return new InstanceInfo(
                partition + "/" + row.getOffset(),
                row.getRun(),
                row.getCompensated() ? "COMPENSATED" : row.getPhase(),
                row.getRevision(),
                new InstanceInfo.Origin(
                        row.hasKey() ? row.getKey() : null,
                        row.hasType() ? row.getType() : null,
                        row.hasEventId() ? row.getEventId() : null),
                Instant.ofEpochMilli(row.getStartedMs()),
                ended ? time(row.getTimeMs()) : null,
                ended ? null : time(row.getTimeMs()),
                row.hasBehind() ? partition + "/" + row.getBehind() : null,
                row.getStagesList().stream().map(PipelinesFromWire::stage).toList(),
                row.getNotesList().stream().map(PipelinesFromWire::step).toList(),
                Instant.ofEpochMilli(nowMs),
                row.getCancelling());
    }

    private static InstanceInfo.Stage stage(InstanceStage stage) {
        return new InstanceInfo.Stage(
                stage.getName(),
                stage.getState(),
                stage.getAttempts(),
                time(stage.getAtMs()),
                stage.getWorker(),
                List.copyOf(stage.getWaitsForList()),
                stage.getOutputsList().stream().map(PipelinesFromWire::output).toList(),
                stage.getDetail(),
                List.copyOf(stage.getAwaitsList()),
                stage.hasItems()
                        ? new InstanceInfo.Items(
                                stage.getItems(), stage.getItemsDone(), stage.getItemsGivenUp())
                        : null);
    }

    private static InstanceInfo.Output output(OutputPlace output) {
        return new InstanceInfo.Output(
                output.getName(),
                output.getStream(),
                output.getPartition(),
                output.getOffset() != -1,
                Math.max(-1, output.getOffset()),
                output.hasCount() ? output.getCount() : null);
    }

    private static InstanceInfo.Step step(InstanceNote note) {
        return new InstanceInfo.Step(
                Instant.ofEpochMilli(note.getAtMs()),
                note.getKind(),
                note.getStage(),
                note.getAttempt(),
                Duration.ofMillis(note.getTookMs()),
                note.getWho(),
                note.getText(),
                note.hasIndex() ? note.getIndex() : null);
    }

    private static @Nullable Instant time(long ms) {
        return ms == 0 ? null : Instant.ofEpochMilli(ms);
    }
}
