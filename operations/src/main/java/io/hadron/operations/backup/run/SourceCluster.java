package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.BackupCalls;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.client.internal.admin.BackupSurvey.ChosenStream;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.compaction.Marks;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.proto.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The cluster that a point saves.
 *
 * @param format of the point, which follows from the feature level
 */
record SourceCluster(Call call, BackupCalls calls, String id, StreamChoice choice, int format) {

    static SourceCluster of(
            Call call, List<String> selection, Supplier<List<String>> selectedBefore) {
        BackupCalls calls = ClientTools.of(call.admin()).backups();
        try {
            StreamChoice choice = new StreamChoice(calls, selection, selectedBefore);
            BackupSurvey first = firstSurvey(calls, choice);
            return new SourceCluster(
                    call, calls, first.cluster(), choice, Coverage.formatAt(first.featureLevel()));
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "the cluster is too old for backups, which need feature level "
                            + FeatureLevel.MIRRORS,
                    "upgrade all nodes, then run hadron cluster upgrade. Until then, copy the data directories of stopped nodes",
                    e);
        }
    }

    /**
     * Waits for the leaders. While a team creates streams without a break, one may always be
     * missing.
     */
    private static BackupSurvey firstSurvey(BackupCalls calls, StreamChoice choice) {
        BackupSurvey first = choice.survey(calls::surveyForCheck);
        try {
            return choice.awaitLeaders(false);
        } catch (HadronException e) {
            if (FailureKind.of(e) != FailureKind.UNAVAILABLE
                    || choice.survey(calls::surveyForCheck).schema().equals(first.schema())) {
                throw e;
            }
            return first;
        }
    }

    /** Ends a point that began in format 1, which cannot hold the batches of level 14. */
    static final class Upgraded extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    BackupSurvey survey(boolean withDocuments) {
        return own(choice.awaitLeaders(withDocuments));
    }

    BackupSurvey surveyForCheck() {
        return own(choice.survey(calls::surveyForCheck));
    }

    private BackupSurvey own(BackupSurvey survey) {
        if (!survey.cluster().equals(id)) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "another cluster has taken over the address during the backup",
                    "check --url, and give each cluster its own destination");
        }
        if (Coverage.formatAt(survey.featureLevel()) != format) {
            throw new Upgraded();
        }
        return survey;
    }

    /**
     * Returns the ends by control group. A saved checkpoint or result must not be ahead of the
     * records that it stands for, so its stream is asked first.
     */
    Map<Long, PartitionEnd> ends(BackupSurvey survey) {
        Map<Long, PartitionEnd> ends = new HashMap<>();
        for (boolean state : List.of(true, false)) {
            List<Long> groups =
                    survey.streams().stream()
                            .filter(stream -> holdsState(stream) == state)
                            .flatMap(stream -> stream.groups().stream())
                            .toList();
            ends.putAll(ends(survey, groups));
        }
        return ends;
    }

    Map<Long, PartitionEnd> ends(BackupSurvey survey, List<Long> groups) {
        Map<Long, PartitionEnd> ends = new HashMap<>();
        calls.ends(survey, groups).forEach((group, end) -> ends.put(group, end(end)));
        return ends;
    }

    static boolean holdsState(ChosenStream stream) {
        Owned part = Owned.part(stream.name().substring(stream.name().indexOf('/') + 1));
        return part != null && part != Owned.CHUNKS;
    }

    private static PartitionEnd end(BackupCalls.End end) {
        OffsetRanges.Builder open = OffsetRanges.builder();
        for (int i = 0; i < end.open().size(); i += 2) {
            open.add(end.open().get(i), end.open().get(i) + end.open().get(i + 1));
        }
        List<Long> marks = end.marks();
        return new PartitionEnd(
                end.term(),
                end.lowMark(),
                end.end(),
                open.build(),
                end.passEnd(),
                new Marks(marks.get(0), marks.get(1), marks.get(2), marks.get(3)),
                end.start());
    }
}
