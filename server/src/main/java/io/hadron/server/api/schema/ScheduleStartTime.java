package io.hadron.server.api.schema;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.model.Kind;
import io.hadron.proto.ErrorCode;
import io.hadron.server.api.calls.RequestFailure;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Gives a change of schedules the time of the majority. A schedule counts from that time: a slow
 * clock would make past times due, and a fast clock would hold the schedule up.
 */
public record ScheduleStartTime(Supplier<OptionalLong> timeMs) {
    public MetadataCommand.ApplyChangeSet corrected(MetadataCommand.ApplyChangeSet command)
            throws RequestFailure {
        if (command.changes().objects().stream()
                .noneMatch(object -> object.ref().kind() == Kind.SCHEDULE)) {
            return command;
        }
        return new MetadataCommand.ApplyChangeSet(
                command.changes(), command.fingerprint(), nowMs());
    }

    public long nowMs() throws RequestFailure {
        return timeMs.get().orElseThrow(ScheduleStartTime::noMajority);
    }

    private static RequestFailure noMajority() {
        return new RequestFailure(
                Failures.builder(
                                ErrorCode.UNAVAILABLE,
                                "a schedule needs the time, and the clocks of the nodes have not agreed on it")
                        .setAdvice("Check the clocks of the nodes, and repeat the command.")
                        .build());
    }
}
