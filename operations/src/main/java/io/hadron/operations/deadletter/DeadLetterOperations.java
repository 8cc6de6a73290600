package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.admin.GroupInfo;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Report;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.proto.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists, shows, sends back and deletes dead letters. */
public final class DeadLetterOperations {
    private DeadLetterOperations() {}

    /**
     * Lists the groups and pipelines with a dead-letter stream; an empty namespace = all. A group's
     * own stream comes with its first letter.
     */
    public static List<DeadLetterQueue> list(Call call, String namespace) {
        return list(call, namespace, call.admin().groups(namespace), LetterCensus.Effort.COMMAND);
    }

    /** Lists them cheaply, for a caller that asks again and again. */
    public static List<DeadLetterQueue> poll(Call call, String namespace, List<GroupInfo> groups) {
        return list(call, namespace, groups, LetterCensus.Effort.POLL);
    }

    private static List<DeadLetterQueue> list(
            Call call, String namespace, List<GroupInfo> groups, LetterCensus.Effort effort) {
        List<LetterOwner> owners =
                Stream.concat(
                                groups.stream().map(LetterOwner::of),
                                call.admin().get("Pipeline", namespace, "").stream()
                                        .map(LetterOwner::of))
                        .filter(owner -> !owner.deadLetter().isEmpty())
                        .toList();
        Map<LetterOwner, DeadLetterQueue> rows = new HashMap<>();
        for (List<LetterOwner> sharing :
                owners.stream().collect(Collectors.groupingBy(LetterOwner::letters)).values()) {
            try {
                LetterCensus census = new LetterCensus(call, sharing, groups, effort);
                sharing.forEach(owner -> rows.put(owner, census.row(owner)));
            } catch (HadronException e) {
                if (e.code() != ErrorCode.FORBIDDEN) {
                    throw e;
                }
                sharing.forEach(owner ->
                        call.say("left out " + owner.fullName() + ": " + e.fault().message()));
            }
        }
        return owners.stream().flatMap(owner -> Stream.ofNullable(rows.get(owner))).toList();
    }

    /** Passes the owner's oldest letters to {@code each}, at most {@code count}. */
    public static void show(
            Call call, LetterOwner owner, long count, Consumer<DeadLetterRow> each) {
        RecordJson records = new RecordJson(false);
        AtomicLong shown = new AtomicLong();
        if (count > 0) {
            new LetterPages(call, owner, "", Allowance.unlimited())
                    .show(
                            null,
                            null,
                            letter -> RecordPreview.whole(records.row(letter)),
                            letter -> {
                                each.accept(letter);
                                return shown.incrementAndGet() < count;
                            });
        }
    }

    /**
     * Sends letters back, each only once. The call receives the reason for each letter that is
     * kept. When the time is over, the answer has {@code more} and a {@code cursor}.
     */
    public static Report<RedriveResult> redrive(
            Call call, LetterOwner owner, RedriveOrder order, Allowance allowance) {
        return redrive(call, owner, order, allowance, new SentBefore());
    }

    /** Runs one part of a redrive, which continues the searches of the earlier parts. */
    public static Report<RedriveResult> redrive(
            Call call,
            LetterOwner owner,
            RedriveOrder order,
            Allowance allowance,
            SentBefore sentBefore) {
        RedriveResult result = new Redriving(call, owner, order, allowance, sentBefore).run();
        return Report.of(result).withShortfallIf(result.kept() > 0, FailureKind.FAILED);
    }

    /**
     * Deletes the owner's letters. Those of others on the same stream stay, and so do those that
     * arrive meanwhile.
     *
     * @param confirm receives their number, and throws to keep them
     */
    public static PurgeResult purge(Call call, LetterOwner owner, LongConsumer confirm) {
        return purge(call, owner, Allowance.unlimited(), confirm);
    }

    /** The same within the memory of an allowance. A purge has no parts, and so no deadline. */
    public static PurgeResult purge(
            Call call, LetterOwner owner, Allowance allowance, LongConsumer confirm) {
        return new LetterPurge(call, owner, allowance).run(confirm);
    }
}
