package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.core.backup.Cut;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.backup.Survey;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.proto.FailureCause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the steps of one {@link Cut}. A failure of the kind UNAVAILABLE asks for another
 * attempt.
 */
final class CutAttempt {
    static final String SCHEMA_CHANGED = "an object was created, changed or deleted";

    private final SourceCluster source;
    private final PointCopy records;
    private final PointStates states;
    private final BackupSurvey survey;
    private final PointProgress progress;
    private final Cut cut;
    private final long holder = ThreadLocalRandom.current().nextLong();
    private final Map<Long, PartitionEnd> ends = new HashMap<>();
    private List<Long> copiedLate = List.of();
    private boolean holding;
    private long holdNanos;
    private long heldMs;

    CutAttempt(SourceCluster source, BackupSurvey survey, PointCopy records, PointStates states) {
        this.states = states;
        this.source = source;
        this.records = records;
        this.survey = survey;
        states.catchUp(survey);
        this.progress = new PointProgress(source.call(), survey, states);
        this.cut = new Cut(terms(survey));
    }

    private static Survey terms(BackupSurvey survey) {
        SortedMap<Long, Long> terms = new TreeMap<>();
        survey.leaders().forEach((group, leader) -> terms.put(group, leader.term()));
        return new Survey(
                terms,
                new TreeMap<>(survey.schema().revisions()),
                new TreeSet<>(survey.schema().sharedStreams()));
    }

    Contents run() throws InterruptedException {
        try {
            while (perform(cut.step())) {
                refuse(cut.flaw());
                cut.advance();
            }
        } catch (RuntimeException e) {
            releaseAfter(e);
            throw e;
        }
        progress.warnings().forEach(warning -> source.call().say("warning: " + warning));
        List<SavedStream> streams =
                survey.streams().stream().map(stream -> records.saved(stream, cut, ends)).toList();
        return new Contents(
                source.choice().asked(),
                progress.documents().stream()
                        .filter(each -> source.choice().keeps(each.ref()))
                        .toList(),
                streams,
                progress.saved(),
                states.saved());
    }

    /** Describes the point that this attempt has made. */
    Coverage coverage(Contents contents) {
        List<String> leftOut =
                Stream.concat(source.choice().lacking().stream(), progress.lacking()).toList();
        return new Coverage(
                survey.featureLevel(),
                states.openInstances(),
                heldMs,
                new Omissions(survey, contents, leftOut)
                        .find(
                                states.lacking(),
                                states.callees(),
                                progress.warnings(),
                                source.call()::say));
    }

    /** Returns false after the last step. */
    private boolean perform(Cut.Step step) throws InterruptedException {
        switch (step) {
            case HOLD -> {
                holding = true;
                holdNanos = System.nanoTime();
                source.calls().hold(survey, holder).forEach(cut::answered);
            }
            case READ_PROGRESS -> {
                progress.read().forEach(answer -> cut.answered(answer.group(), answer.term()));
                states.hold(cut::answered);
            }
            case READ_ENDS -> ended(source.ends(survey));
            case RELEASE -> {
                holding = false;
                source.calls().release(survey, holder).forEach(cut::answered);
                states.release();
                heldMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - holdNanos);
            }
            case COPY -> copyRest();
            case READ_PASSES -> ended(source.ends(survey, copiedLate));
            case CHECK -> refuse(cut.check(terms(source.surveyForCheck())));
        }
        return step != Cut.Step.CHECK;
    }

    private void ended(Map<Long, PartitionEnd> answers) {
        ends.putAll(answers);
        answers.forEach(cut::ended);
    }

    private void copyRest() throws InterruptedException {
        cut.confirm(terms(source.surveyForCheck()));
        refuse(cut.flaw());
        CopyRound.Result result = records.copy(survey, ends, PartitionEnd::end);
        copiedLate = result.read();
        if (result.deleted()) {
            refuse(new Cut.Flaw.SchemaChanged());
        }
        states.readRest();
    }

    private void releaseAfter(RuntimeException failure) {
        try {
            if (holding) {
                source.calls().release(survey, holder);
            }
        } catch (HadronException e) {
            failure.addSuppressed(e); // the hold expires by itself
        }
        try {
            states.release();
        } catch (HadronException e) {
            failure.addSuppressed(e);
        }
    }

    private void refuse(Cut.@Nullable Flaw flaw) {
        if (flaw == null) {
            return;
        }
        throw switch (flaw) {
            case Cut.Flaw.SchemaChanged() ->
                    new OperationFailure(
                                    FailureKind.UNAVAILABLE,
                                    SCHEMA_CHANGED,
                                    "repeat the command when the documents rest for a few seconds")
                            .because(FailureCause.SCHEMA_CHANGED, "");
            case Cut.Flaw.TermChanged(long group) -> spoiled(name(group) + " has got a new leader");
            case Cut.Flaw.CompactedBeyond(long group) ->
                    Culprits.blame(
                            name(group),
                            new OperationFailure(
                                    FailureKind.UNAVAILABLE,
                                    "the key compaction of "
                                            + name(group)
                                            + " has overtaken the copy",
                                    "raise the stream's retention.compactAfter"));
        };
    }

    private String name(long group) {
        return survey.streams().stream()
                .filter(stream -> stream.groups().contains(group))
                .map(stream -> stream.name() + "/" + stream.groups().indexOf(group))
                .findAny()
                .orElse("control group " + group);
    }

    static OperationFailure spoiled(String why) {
        return new OperationFailure(
                FailureKind.UNAVAILABLE,
                why,
                "see hadron cluster status and hadron tx list, then repeat the command");
    }
}
