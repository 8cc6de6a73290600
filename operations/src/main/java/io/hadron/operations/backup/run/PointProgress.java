package io.hadron.operations.backup.run;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.client.internal.admin.BackupSurvey.ChosenStream;
import io.hadron.client.internal.progress.ProgressCalls;
import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.core.consumer.OffsetRanges;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.SavedDocument;
import io.hadron.operations.backup.format.SavedProgress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** The progress of groups and pipelines in one cut, and the documents that it belongs to. */
final class PointProgress {
    private final BackupSurvey survey;
    private final Supplier<ProgressReading> prepared;
    private List<ProgressRow> rows = List.of();
    private List<String> warnings = List.of();

    /** Connects to the leaders, so that commits wait only for the read itself. */
    PointProgress(Call call, BackupSurvey survey) {
        this.survey = survey;
        this.prepared =
                ProgressCalls.of(call.admin())
                        .prepare(survey.streams().stream().map(ChosenStream::name).toList());
    }

    /** Returns the terms in which the leaders have answered. */
    List<ProgressReading.Answer> read() {
        ProgressReading reading = prepared.get().complete();
        rows = reading.rows();
        warnings = reading.warnings();
        return reading.answers();
    }

    List<String> warnings() {
        return warnings;
    }

    List<SavedProgress> saved() {
        return rows.stream().map(PointProgress::saved).toList();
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
        Map<Long, String> namespaces = new HashMap<>();
        survey.streams()
                .forEach(stream ->
                        namespaces.put(
                                stream.id(),
                                stream.name().substring(0, stream.name().indexOf('/'))));
        Set<ObjectRef> paused = new HashSet<>();
        for (ProgressRow row : rows) {
            if (row.paused()) {
                Kind kind = row.owner() == ProgressRow.Owner.PIPELINE ? Kind.PIPELINE : Kind.GROUP;
                // A connector is paused through its groups.
                paused.add(
                        Owned.ownerOrSelf(
                                new ObjectRef(
                                        kind,
                                        Objects.requireNonNull(namespaces.get(row.stream())),
                                        row.name())));
            }
        }
        return survey.documents().stream()
                .map(document -> {
                    ObjectRef ref = ref(document);
                    return new SavedDocument(document.ref(), document.yaml(), paused.contains(ref));
                })
                .toList();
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
