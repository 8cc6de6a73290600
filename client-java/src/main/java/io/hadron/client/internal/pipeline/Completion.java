package io.hadron.client.internal.pipeline;

import com.google.protobuf.CodedOutputStream;
import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskShape;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the outputs of one attempt against their declarations and limits, and encodes them. */
final class Completion {
    private static final int MOST_RECORDS = 1_000;
    private static final int MOST_OTHERS = 16;

    /**
     * A frame may exceed the largest batch by only 64 KiB. Names beyond these bytes count as
     * payload.
     */
    private static final int FREE_HEADER_BYTES = 60 << 10;

    /** A node logs larger outputs in parts, so they do not count towards its largest batch. */
    private static final int SMALL_BYTES = (1 << 20) + (16 << 10);

    private final StageTask task;
    private final TaskShape shape;
    private final OutputRecords records;
    private final int maxBytes;
    private final List<TaskOutput> heads = new ArrayList<>();
    private final List<ByteBuffer> payload = new ArrayList<>();
    private boolean sendsOthers;
    private int maxResultBytes;
    private long largeBytes;
    private long payloadBytes;
    private long headerBytes;

    Completion(StageTask task, TaskShape shape, OutputRecords records, int maxBytes) {
        this.task = task;
        this.shape = shape;
        this.records = records;
        this.maxBytes = maxBytes;
    }

    /** Sets the node's limit for all outputs together; 0 = it takes no large ones. */
    Completion withLargeOutputs(int resultBytes) {
        maxResultBytes = resultBytes;
        return this;
    }

    /** Sends undeclared outputs too, since only the leader knows the newer revisions. */
    Completion leavingOthersToLeader(boolean leaderDrops) {
        sendsOthers = leaderDrops;
        return this;
    }

    List<TaskOutput> heads() {
        return heads;
    }

    List<ByteBuffer> payload() {
        return payload;
    }

    /** Encodes the outputs, or throws the reason why they are unusable. */
    void write(StageOutcome.Done done) {
        check(done);
        done.outputs().forEach((name, event) -> add(name, OutputRecords.SINGLE, event));
        done.lists()
                .forEach((name, events) -> {
                    for (int i = 0; i < events.size(); i++) {
                        add(name, i, events.get(i));
                    }
                });
        if (exceedsResult()) {
            throw refusal(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the outputs have "
                            + (bytes() + largeBytes)
                            + " bytes together, the node takes "
                            + maxResultBytes
                            + " from one task",
                    "Return smaller outputs, or each large one from a stage of its own.");
        }
        if (bytes() > maxBytes) {
            throw refusal(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the outputs have "
                            + bytes()
                            + " bytes together, the node's limits.maxBatch is "
                            + maxBytes,
                    "Store large values elsewhere and return their names, or raise limits.maxBatch.");
        }
    }

    private void add(String name, int position, Event event) {
        TaskOutput.Builder named = TaskOutput.newBuilder().setName(name);
        if (event.partition() != Event.ANY_PARTITION) {
            named.setPartition(event.partition());
        }
        TaskOutput head = named.build();
        ByteBuffer batch = records.write(task, shape, name, position, event);
        headerBytes += CodedOutputStream.computeMessageSize(TaskReport.OUTPUTS_FIELD_NUMBER, head);
        if (maxResultBytes > 0 && batch.remaining() > SMALL_BYTES) {
            largeBytes += batch.remaining();
        } else {
            payloadBytes += batch.remaining();
        }
        // Records beyond the limit are only counted, so that a huge list is not held twice.
        if (bytes() <= maxBytes && !exceedsResult()) {
            heads.add(head);
            payload.add(batch);
        }
    }

    private boolean exceedsResult() {
        return largeBytes > 0 && bytes() + largeBytes > maxResultBytes;
    }

    private long bytes() {
        return payloadBytes + Math.max(0, headerBytes - FREE_HEADER_BYTES);
    }

    private void check(StageOutcome.Done done) {
        int given = 0;
        for (StageTask.Output declared : task.declaredOutputs()) {
            List<Event> list = done.lists().get(declared.name());
            if (list != null || done.outputs().get(declared.name()) != null) {
                checkForm(declared, list);
                given++;
            } else if (!declared.optional()) {
                throw otherNames(done);
            }
        }
        int all = done.outputs().size() + done.lists().size();
        if (given != all && (!sendsOthers || all > given + MOST_OTHERS)) {
            throw otherNames(done);
        }
    }

    private static void checkForm(StageTask.Output declared, @Nullable List<Event> list) {
        if (declared.many() != (list != null)) {
            throw refusal(
                    ErrorCode.OUTPUTS_MISMATCH,
                    "the output "
                            + declared.name()
                            + (declared.many()
                                    ? " is a list, but got a single record"
                                    : " is a single record, but got a list"),
                    "Return a list for each output with 'many: true', and for no other.");
        }
        if (list != null && list.size() > MOST_RECORDS) {
            throw refusal(
                    ErrorCode.OUTPUTS_MISMATCH,
                    "the output "
                            + declared.name()
                            + " has "
                            + list.size()
                            + " records; a list has at most "
                            + MOST_RECORDS,
                    "Put several items into one record.");
        }
    }

    private HadronException otherNames(StageOutcome.Done done) {
        List<String> declared =
                task.declaredOutputs().stream()
                        .map(output -> output.name() + (output.optional() ? " (optional)" : ""))
                        .toList();
        List<String> given = new ArrayList<>(done.outputs().keySet());
        given.addAll(done.lists().keySet());
        return Failures.of(
                ErrorCode.OUTPUTS_MISMATCH,
                "the stage declares the outputs " + declared + ", but got " + given);
    }

    private static HadronException refusal(ErrorCode code, String message, String advice) {
        return HadronException.of(Fault.of(code, message).withAdvice(advice));
    }
}
