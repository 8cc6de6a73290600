package io.hadron.server.api.schema;

import io.hadron.control.session.Failures;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.ProblemCode;
import io.hadron.proto.ErrorCode;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.share.FairTurns;
import java.time.Duration;

/**
 * Sends documents to the cluster controller at the schema version of their check. Their needs
 * depend on the objects that they replace, and those may change on the way. On virtual threads.
 */
public final class CheckedSchemaChanges {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Of several changes at one version only one succeeds, so they take turns. */
    private final FairTurns turns = new FairTurns(1);

    @FunctionalInterface
    public interface Sender {
        MetadataOutcome send(MetadataCommand.ApplyChangeSet command)
                throws RequestFailure, InterruptedException;
    }

    @FunctionalInterface
    public interface Check {
        /** Checks the rights, and returns a schema version that it has read before the check. */
        long version() throws RequestFailure, InterruptedException;
    }

    /** Checks and sends again while other changes come in between. */
    public MetadataOutcome send(
            Team team, MetadataCommand.ApplyChangeSet command, Check check, Sender sender)
            throws RequestFailure, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Turn _ = awaitTurn(team)) {
            do {
                MetadataOutcome outcome = sender.send(pinned(command, check.version()));
                if (!isOutdated(outcome)) {
                    return outcome;
                }
            } while (deadline - System.nanoTime() > 0);
        }
        throw keptWaiting();
    }

    /** The sole right on this node to send a pinned change. Belongs to one thread. */
    public final class Turn implements AutoCloseable {
        private final Team team;
        private boolean ended;

        private Turn(Team team) {
            this.team = team;
        }

        public void end() {
            if (!ended) {
                ended = true;
                turns.give(team, 1);
            }
        }

        @Override
        public void close() {
            end();
        }
    }

    public Turn awaitTurn(Team team) throws RequestFailure, InterruptedException {
        if (!turns.take(team, 1, PATIENCE)) {
            throw keptWaiting();
        }
        return new Turn(team);
    }

    public static RequestFailure keptWaiting() {
        return new RequestFailure(
                Failures.builder(
                                ErrorCode.OVERLOADED,
                                "other changes of the schema kept this one waiting")
                        .setAdvice("Apply it again.")
                        .build());
    }

    /** Keeps the fingerprint, so that the controller knows a repeated request at any version. */
    private static MetadataCommand.ApplyChangeSet pinned(
            MetadataCommand.ApplyChangeSet command, long version) {
        ChangeSet changes = command.changes();
        ChangeSet.Options given = changes.options();
        ChangeSet.Options options =
                new ChangeSet.Options(
                        given.managed(), given.takeOver(), given.allowDataLoss(), version);
        return new MetadataCommand.ApplyChangeSet(
                new ChangeSet(changes.requestId(), changes.objects(), changes.deletes(), options),
                command.fingerprint(),
                command.timeMs());
    }

    private static boolean isOutdated(MetadataOutcome outcome) {
        return outcome instanceof MetadataOutcome.Rejected rejected
                && rejected.problems().stream()
                        .anyMatch(problem -> problem.code() == ProblemCode.STATE_CHANGED);
    }
}
