package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.client.internal.admin.BackupSurvey.ChosenStream;
import io.hadron.client.internal.progress.ProgressCalls;
import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.SavedDocument;
import io.hadron.operations.backup.format.SavedProgress;
import io.hadron.operations.schema.ObjectFacts;
import io.hadron.proto.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The progress of groups and pipelines in one cut, and the documents that it belongs to. */
final class PointProgress {
    private final BackupSurvey survey;
    private final PointStates states;
    private final Supplier<ProgressReading> prepared;

    /** The unfinished offsets of a pipeline stand in for a state that the caller may not read. */
    private final @Nullable Supplier<ProgressReading> standIns;

    private final Map<Long, String> streamNames = new HashMap<>();
    private final Map<String, String> damaged = new TreeMap<>();
    private List<ProgressRow> rows = List.of();
    private List<String> warnings = List.of();

    /** Connects to the leaders, so that commits wait only for the read itself. */
    PointProgress(Call call, BackupSurvey survey, PointStates states) {
        this.states = states;
        this.survey = survey;
        for (ChosenStream stream : survey.streams()) {
            streamNames.put(stream.id(), stream.name());
        }
        ProgressCalls calls = ClientTools.of(call.admin()).progress();
        List<String> streams = survey.streams().stream().map(ChosenStream::name).toList();
        this.prepared = calls.prepare(streams, Coverage.formatAt(survey.featureLevel()) == 1);
        this.standIns = states.forbidden().isEmpty() ? null : calls.prepare(streams, true);
    }

    /** Returns the terms in which the leaders have answered. */
    List<ProgressReading.Answer> read() {
        ProgressReading reading = complete(prepared.get());
        rows = reading.rows();
        warnings = reading.warnings();
        if (standIns == null) {
            return reading.answers();
        }
        ProgressReading more = complete(standIns.get());
        Set<String> wanted =
                states.forbidden().keySet().stream()
                        .map(String::valueOf)
                        .collect(Collectors.toSet());
        rows =
                Stream.concat(
                                rows.stream(),
                                more.rows().stream()
                                        .filter(row ->
                                                row.owner() == ProgressRow.Owner.PIPELINE
                                                        && wanted.contains(owner(row).toString())))
                        .toList();
        warnings =
                Stream.concat(warnings.stream(), more.warningsAbout(wanted).stream())
                        .distinct()
                        .toList();
        return Stream.concat(reading.answers().stream(), more.answers().stream()).toList();
    }

    /** A damaged consumer log costs the point only its progress. */
    private ProgressReading complete(ProgressReading reading) {
        for (ProgressReading.Unread unread : reading.problems()) {
            String stream = streamNames.get(unread.stream());
            HadronException cause = unread.cause();
            if (stream == null || cause.code() != ErrorCode.STORAGE_DAMAGED) {
                throw cause;
            }
            damaged.putIfAbsent(stream, cause.fault().message());
        }
        return reading;
    }

    /** Returns a text for each stream whose progress is damaged. */
    Stream<String> lacking() {
        return damaged.entrySet().stream()
                .map(each -> Coverage.ofProgress(each.getKey()) + " (" + each.getValue() + ")");
    }

    List<String> warnings() {
        return warnings;
    }

    List<SavedProgress> saved() {
        Set<ObjectRef> known =
                survey.documents().stream().map(PointProgress::ref).collect(Collectors.toSet());
        // A group or pipeline may be newer than the survey.
        return rows.stream()
                .filter(row ->
                        row.owner() == ProgressRow.Owner.KAFKA_GROUP || known.contains(owner(row)))
                .map(PointProgress::saved)
                .toList();
    }

    private static SavedProgress saved(ProgressRow row) {
        OffsetRanges.Builder unfinished = OffsetRanges.builder();
        long[] bounds = row.unfinished();
        for (int i = 0; i < bounds.length; i += 2) {
            unfinished.add(bounds[i], bounds[i + 1]);
        }
        return new SavedProgress(
                new PartitionKey(row.stream(), row.partition()),
                SavedProgress.Owner.valueOf(row.owner().name()),
                row.name(),
                row.head(),
                unfinished.build(),
                row.metadata());
    }

    List<SavedDocument> documents() {
        Set<ObjectRef> paused =
                rows.stream()
                        .filter(ProgressRow::paused)
                        .map(this::owner)
                        .collect(Collectors.toSet());
        var pausedPipelines = states.paused();
        return survey.documents().stream()
                .map(document -> {
                    ObjectRef ref = ref(document);
                    return new SavedDocument(
                            document.ref(),
                            document.yaml(),
                            paused.contains(ref)
                                    || pausedPipelines.contains(document.ref())
                                    || (ref.kind() == Kind.SCHEDULE
                                            && ObjectFacts.of(document).paused()),
                            document.branch(),
                            document.branchRevision());
                })
                .toList();
    }

    /** The groups of a connector or job stand for their owner. */
    private ObjectRef owner(ProgressRow row) {
        Kind kind =
                switch (row.owner()) {
                    case PIPELINE -> Kind.PIPELINE;
                    case SCHEDULE -> Kind.SCHEDULE;
                    case GROUP, KAFKA_GROUP -> Kind.GROUP;
                };
        String stream = Objects.requireNonNull(streamNames.get(row.stream()));
        return Owned.ownerOrSelf(new ObjectRef(kind, Culprits.namespaceOf(stream), row.name()));
    }

    private static ObjectRef ref(ObjectInfo document) {
        Kind kind =
                Kind.of(document.ref().kind())
                        .orElseThrow(() ->
                                OperationFailure.failed(
                                        "this version of the command cannot save " + document.ref(),
                                        "use the cluster's version of Hadron"));
        return new ObjectRef(kind, document.ref().namespace(), document.ref().name());
    }
}
