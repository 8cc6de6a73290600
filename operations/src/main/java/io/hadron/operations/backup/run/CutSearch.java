package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.core.backup.CommitHold;
import io.hadron.core.backup.Cut;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.inspect.StatusLines;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** Copies up to the present, and repeats the cut until it is consistent. */
record CutSearch(SourceCluster source, PointCopy records, InstantSource clock, StatusLines status) {
    private static final int MOST_ROUNDS = 10;
    private static final Duration SHORT_ROUND = Duration.ofSeconds(1);

    /** The pause doubles, so the last one outlasts any other backup's hold. */
    private static final long FIRST_PAUSE_MS = CommitHold.LONGEST_MS / 4;

    record Found(Instant time, Contents contents) {}

    Found run() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            OperationFailure failure;
            try {
                catchUp();
                status.step("Finding a consistent cut");
                Instant time = clock.instant();
                return new Found(time, new CutAttempt(source, records).run());
            } catch (HadronException e) {
                // A stream or group that is deleted during the cut gives NotFound.
                if (!e.retryable()
                        && FailureKind.of(e) != FailureKind.UNAVAILABLE
                        && !(e instanceof HadronException.NotFound)) {
                    throw e;
                }
                failure = CutAttempt.spoiled(e.fault().message());
            } catch (OperationFailure e) {
                if (e.kind() != FailureKind.UNAVAILABLE) {
                    throw e;
                }
                failure = e;
            }
            if (attempt == Cut.ATTEMPTS) {
                throw new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        "no point was made in " + attempt + " attempts: " + failure.text(),
                        failure.advice(),
                        failure);
            }
            source.call().say("The cut is repeated: " + failure.text() + ".");
            long pauseMs = FIRST_PAUSE_MS << (attempt - 1);
            Thread.sleep(pauseMs + ThreadLocalRandom.current().nextLong(FIRST_PAUSE_MS));
        }
    }

    /** Keeps the rest after the cut short, since any change during its copy spoils the cut. */
    private void catchUp() throws InterruptedException {
        long lastNanos = Long.MAX_VALUE;
        for (int round = 0; round < MOST_ROUNDS; round++) {
            status.step("Waiting for the leaders of all partitions");
            BackupSurvey survey = source.survey(false);
            if (round == 0) {
                // A missing right shows before the long copy, and no class is loaded during the
                // hold.
                new PointProgress(source.call(), survey).read();
            }
            Map<Long, PartitionEnd> ends = source.ends(survey);
            ends.entrySet()
                    .removeIf(end -> end.getValue().term() != survey.leader(end.getKey()).term());
            long start = System.nanoTime();
            records.copy(survey, ends, PartitionEnd::settledEnd);
            long nanos = System.nanoTime() - start;
            if (nanos < SHORT_ROUND.toNanos() || nanos >= lastNanos) {
                return;
            }
            lastNanos = nanos;
        }
    }
}
