package io.hadron.server.request;

import io.hadron.control.stream.StreamController;
import io.hadron.core.consumer.OffsetFate;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.ExplainResponse;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.GroupUnanswered;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Consumer groups as wire messages. */
final class GroupWire {
    private GroupWire() {}

    static io.hadron.proto.wire.GroupInfo info(
            GroupInfo group, @Nullable StreamInfo stream, GroupRound<GroupPartition> figures) {
        ObjectName deadLetter = group.spec().deadLetter();
        io.hadron.proto.wire.GroupInfo.Builder info =
                io.hadron.proto.wire.GroupInfo.newBuilder()
                        .setNamespace(group.name().namespace().value())
                        .setName(group.name().name().value())
                        .setStream(
                                stream == null
                                        ? group.spec().stream().value()
                                        : stream.name().name().value())
                        .setId(group.id().value())
                        .setPaused(
                                !figures.answers().isEmpty()
                                        && figures.answers().values().stream()
                                                .allMatch(GroupPartition::getPaused))
                        .addAllPartitions(figures.answers().values())
                        .setDeadLetter(deadLetter == null ? "" : deadLetter.value());
        figures.failures()
                .forEach((index, failure) ->
                        info.addUnanswered(
                                GroupUnanswered.newBuilder().setIndex(index).setFailure(failure)));
        return info.build();
    }

    /** Explains the state of an offset in a group. Shard thread only. */
    static ExplainResponse explain(
            OffsetFate fate, GroupInfo group, StreamController partition, long offset) {
        IntentTable intents = partition.intents();
        return switch (fate) {
            case OffsetFate.Undecided _ -> undecided(intents.undecidedAt(offset));
            case OffsetFate.AheadOfHead _ when intents.undecidedAt(offset) != null ->
                    undecided(intents.undecidedAt(offset));
            case OffsetFate.AheadOfHead _, OffsetFate.Finished _ when intents.isDropped(offset) ->
                    answer("FINISHED", "its transaction was rolled back, so it is never delivered");
            case OffsetFate.LockedBy lock ->
                    answer(
                            "LOCKED",
                            "its ack is part of transaction "
                                    + TransactionIds.text(lock.transaction())
                                    + ", which has not ended");
            case OffsetFate.BelowLowMark below ->
                    answer(
                            "REMOVED",
                            "retention has removed it; the first offset still there is "
                                    + below.lowMark());
            case OffsetFate.AheadOfHead ahead ->
                    answer(
                            ahead.paused() ? "PAUSED" : "AHEAD",
                            "not handed out yet: the group's head is "
                                    + ahead.head()
                                    + ", "
                                    + recordsBetween(partition, ahead.head(), offset)
                                    + " records before it"
                                    + obstacle(group, intents, ahead.head(), offset)
                                    + (ahead.paused() ? "; the group is paused" : ""));
            case OffsetFate.InFlight flight ->
                    answer(
                            "IN_FLIGHT",
                            "member "
                                    + flight.member()
                                    + " holds it since "
                                    + Instant.ofEpochMilli(flight.sinceMs())
                                    + ", attempt "
                                    + flight.attempt());
            case OffsetFate.Waiting waiting ->
                    answer(
                            "WAITING",
                            "waits for redelivery after "
                                    + waiting.attempts()
                                    + " attempts"
                                    + (waiting.notBeforeMs() > 0
                                            ? ", not before "
                                                    + Instant.ofEpochMilli(waiting.notBeforeMs())
                                            : "")
                                    + (waiting.paused() ? "; the group is paused" : ""));
            case OffsetFate.DeadLettering letter ->
                    answer(
                            "DEAD_LETTERING",
                            "given up after "
                                    + letter.attempts()
                                    + " attempts ("
                                    + letter.cause()
                                    + "); its copy is not confirmed yet");
            case OffsetFate.Finished _ ->
                    answer(
                            "FINISHED",
                            "acked, rejected, dead-lettered, or no record for consumers");
        };
    }

    private static ExplainResponse undecided(@Nullable Intent intent) {
        return answer(
                "UNDECIDED",
                "it is delivered if "
                        + (intent == null
                                ? "its transaction"
                                : "transaction " + TransactionIds.text(intent.transaction()))
                        + " commits");
    }

    private static long recordsBetween(StreamController partition, long from, long to) {
        return to
                - from
                - (partition.visible().hiddenFrom(from) - partition.visible().hiddenFrom(to));
    }

    /** Names the open transaction that keeps an ordered group from reaching the offset. */
    private static String obstacle(GroupInfo group, IntentTable intents, long head, long offset) {
        boolean strict = group.spec().delivery().maxInFlight() == 1;
        Intent intent = intents.undecidedFrom(strict ? head - 1 : head);
        boolean waits = strict || group.spec().openTransactions() == OpenTransactions.WAIT;
        return waits && intent != null && intent.from() < offset
                ? "; the group waits for transaction " + TransactionIds.text(intent.transaction())
                : "";
    }

    private static ExplainResponse answer(String reason, String text) {
        return ExplainResponse.newBuilder().setReason(reason).setText(text).build();
    }
}
