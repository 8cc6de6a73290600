package io.hadron.operations.pipeline;

import io.hadron.client.Message;
import io.hadron.client.admin.InstanceRecord;
import io.hadron.operations.Absent;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordRow;
import org.jspecify.annotations.Nullable;

/**
 * The event of an instance, or one record of an output.
 *
 * @param name root for the event, or stage.output
 * @param index the position in a list, from 0, which need not be the index of an item
 * @param bytes the size of the whole value; 0 if it is unknown
 * @param missing why there is no record
 * @param record absent if it cannot be shown
 * @param cut the record has only the beginning of its value
 */
public record InstanceValue(
        String name,
        @Absent @Nullable Integer index,
        long bytes,
        @Absent @Nullable String missing,
        @Absent @Nullable RecordRow record,
        @Absent boolean cut) {

    static InstanceValue of(InstanceRecord value) {
        Message record = value.record();
        return new InstanceValue(
                value.name(),
                value.index(),
                value.bytes(),
                record == null ? value.missing() : null,
                record == null ? null : new RecordJson(false).row(record),
                value.isCut());
    }
}
