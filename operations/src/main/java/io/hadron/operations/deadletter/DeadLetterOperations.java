package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Report;
import io.hadron.operations.data.Backlog;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Lists, shows, sends back and deletes dead letters. */
public final class DeadLetterOperations {

    /** An older node does not count its records, so up to this many are read. */
    private static final long MOST_READ = 100_000;

    private static final long MOST_READ_BY_POLLS = 100;

    private DeadLetterOperations() {}

    /** Lists the groups and pipelines with a dead-letter stream; an empty namespace = all. */
    public static List<DeadLetterQueue> list(Call call, String namespace) {
        return list(call, namespace, call.admin().groups(namespace), MOST_READ);
    }

    /** Lists them cheaply, for a caller that asks again and again. */
    public static List<DeadLetterQueue> poll(Call call, String namespace, List<GroupInfo> groups) {
        return list(call, namespace, groups, MOST_READ_BY_POLLS);
    }

    private static List<DeadLetterQueue> list(
            Call call, String namespace, List<GroupInfo> groups, long mostRead) {
        List<DeadLetterQueue> rows = new ArrayList<>();
        for (GroupInfo group : groups) {
            if (!group.deadLetter().isEmpty()) {
                addRow(rows, call, LetterOwner.of(group), groups, mostRead);
            }
        }
        call.admin().get("Pipeline", namespace, "").stream()
                .map(LetterOwner::of)
                .filter(owner -> !owner.deadLetter().isEmpty())
                .forEach(owner -> addRow(rows, call, owner, groups, mostRead));
        return rows;
    }

    private static void addRow(
            List<DeadLetterQueue> rows,
            Call call,
            LetterOwner owner,
            List<GroupInfo> all,
            long mostRead) {
        try {
            rows.add(row(call, owner, all, mostRead));
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            call.say("left out " + owner.fullName() + ": " + e.fault().message());
        }
    }

    private static DeadLetterQueue row(
            Call call, LetterOwner owner, List<GroupInfo> all, long mostRead) {
        String stream = owner.letters();
        long records = records(call, stream, mostRead);
        String redrive = owner.memory();
        long waiting =
                all.stream()
                        .filter(other -> other.namespace().equals(owner.namespace()))
                        .filter(other -> other.name().equals(redrive))
                        .filter(other ->
                                other.stream().equals(owner.deadLetter()) && other.isComplete())
                        .mapToLong(GroupInfo::lag)
                        .findFirst()
                        .orElseGet(() -> withoutMemory(call, owner, records));
        return new DeadLetterQueue(
                owner.namespace(),
                owner.pipeline() ? "" : owner.name(),
                stream,
                records,
                waiting,
                owner.pipeline() ? owner.name() : null);
    }

    /** The group that remembers the redrives may only be hidden from the caller. */
    private static long withoutMemory(Call call, LetterOwner owner, long records) {
        try {
            if (records > 0) {
                call.admin().get("Group", owner.namespace(), owner.memory());
            }
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            call.say("the number to redrive is an upper bound: " + e.fault().message());
        }
        return records;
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
     * Deletes all records of the owner's dead-letter stream.
     *
     * @param confirm receives their number, and throws to keep them
     */
    public static PurgeResult purge(Call call, LetterOwner owner, LongConsumer confirm) {
        String stream = owner.letters();
        long records = records(call, stream, MOST_READ);
        confirm.accept(records);
        boolean all = true;
        for (PartitionOffsets before : call.admin().offsets(stream, StartAt.latest())) {
            // Delete only the current records: letters that arrive in the meantime stay.
            all &=
                    call.admin().trim(stream, before.partition(), before.committedEnd())
                            >= before.committedEnd();
        }
        long purged = all ? records : Math.max(0, records - records(call, stream, MOST_READ));
        return new PurgeResult(LetterOwnerName.of(owner), stream, purged);
    }

    private static long records(Call call, String stream, long mostRead) {
        List<PartitionOffsets> all = call.admin().offsets(stream, StartAt.first());
        long most = all.stream().mapToLong(PartitionOffsets::records).sum();
        if (most > mostRead || all.stream().allMatch(one -> one.hidden() >= 0)) {
            return most;
        }
        AtomicLong count = new AtomicLong();
        try {
            Backlog.read(
                    call,
                    stream,
                    call.client()
                            .reader(stream)
                            .from(StartAt.first())
                            .bufferBytes(Allowance.READ_AHEAD_BYTES),
                    all,
                    _ -> count.incrementAndGet() > 0);
            return count.get();
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            call.say("the number of records is an upper bound: " + e.fault().message());
            return most;
        }
    }
}
