package io.hadron.worker.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.work.Task;
import io.hadron.worker.plan.Fields;
import java.util.List;

/**
 * The checkpoint of the source.
 *
 * @param streamId the input to which the offsets belong
 * @param offsets the next offset of each partition
 */
record Place(long streamId, List<Long> offsets, RevisionTable.Mark table) {
    static final String KIND = "changes";

    Task task() {
        byte[] data =
                new Fields.Out()
                        .number(streamId)
                        .list(offsets, Fields.Out::number)
                        .number(table.chunk())
                        .number(table.first())
                        .number(table.rows())
                        .done();
        return Task.of(KIND, KIND, data).at(("offsets " + offsets).getBytes(UTF_8));
    }

    static Place of(Task task) {
        Fields.In in = new Fields.In(task.data());
        return new Place(
                in.number(),
                in.list(Fields.In::number),
                new RevisionTable.Mark(in.number(), in.number(), in.number()));
    }
}
