package io.hadron.control.schedule;

import io.hadron.control.stream.CopiedTimes;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.schedule.Timetable;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.KeyHash;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.WorkIds;
import io.hadron.proto.wire.ScheduleTriggerResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The place and the bytes of a schedule's events. */
public final class ScheduleEvents {
    /** Builds uncompressed batches only, so it holds no native memory. */
    private static final ThreadLocal<BatchBuilder> BUILDER =
            ThreadLocal.withInitial(() -> new BatchBuilder(new BatchCodec()));

    private ScheduleEvents() {}

    /** Returns the partition that gets the events. */
    public static ControlGroup partition(MetadataView view, ScheduleInfo schedule) {
        return Objects.requireNonNull(
                view.controlGroup(
                        ControlGroupKind.SPC, schedule.streamId(), partitionIndex(schedule)));
    }

    public static int partitionIndex(ScheduleInfo schedule) {
        return KeyHash.partition(key(schedule), schedule.partitions());
    }

    /** Returns a text that only the schedule and its copies have. The id of a cluster is random. */
    static String identity(MetadataView view, ScheduleInfo schedule) {
        String copied = schedule.lineage().identity();
        return copied.isEmpty()
                ? view.clusterId() + "/" + schedule.id().value() + "/" + schedule.meta().createdMs()
                : copied;
    }

    /** Returns the latest committed events that this schedule has appended, oldest first. */
    static List<ProducerRecord.Batch> committed(
            ScheduleInfo schedule, ReadablePartition partition) {
        ProducerRecord sent = partition.producer(producerId(schedule));
        long end = partition.log().committedEnd();
        return sent == null
                ? List.of()
                : sent.batches().stream().filter(event -> event.lastOffset() < end).toList();
    }

    /** Dead letters and outputs have their control group where this id has 0. */
    public static long producerId(ScheduleInfo schedule) {
        long id = schedule.id().value();
        Invariant.check(id < 1L << 31, "schedule %d does not fit a producer id", id);
        return 1L << 62 | id;
    }

    /** Returns a time with the offset of the schedule's zone. */
    private static String local(ScheduleInfo schedule, long timeMs) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                Instant.ofEpochMilli(timeMs).atZone(ZoneId.of(schedule.spec().zone())));
    }

    /** The timestamp is the present time, or retention could delete a late event at once. */
    static ByteBuffer batch(
            MetadataView view, ScheduleInfo schedule, Timetable.Due due, int sequence, long nowMs) {
        String time = Instant.ofEpochMilli(due.timeMs()).toString();
        List<RecordHeader> headers = new ArrayList<>();
        headers(schedule, time, time)
                .forEach((name, value) -> headers.add(new RecordHeader(name, bytes(value))));
        byte[] data = bytes(data(schedule, due));
        if (view.featureLevel() >= FeatureLevel.SURVIVAL) {
            WorkIds.stamp(
                    WorkIds.of("schedule", identity(view, schedule), time),
                    nowMs,
                    ByteBuffer.wrap(key(schedule)),
                    ByteBuffer.wrap(data),
                    headers);
        }
        BatchBuilder builder =
                BUILDER.get().begin(ByteBuffer.allocate((int) ScheduleSpec.EVENT_SIZE.bytes()));
        boolean fits = builder.tryAppend(nowMs, key(schedule), data, headers);
        Invariant.check(fits, "the event of a schedule is too large");
        return builder.build(
                new ProducerStamp(producerId(schedule), (short) 0, sequence), Compression.NONE);
    }

    /** Returns an event outside the timetable. Like a due time, its time has whole seconds. */
    public static ScheduleTriggerResponse triggered(
            MetadataView view, ScheduleInfo schedule, String id, long nowMs) {
        long timeMs = nowMs - nowMs % 1_000;
        return ScheduleTriggerResponse.newBuilder()
                .setStream(schedule.name().sibling(schedule.spec().stream()).toString())
                .setPartition(partition(view, schedule).partition())
                .setKey(schedule.name().name().value())
                .setData(data(schedule, new Timetable.Due(timeMs, timeMs, 0)))
                .putAllHeaders(headers(schedule, id, Instant.ofEpochMilli(timeMs).toString()))
                .build();
    }

    private static byte[] key(ScheduleInfo schedule) {
        return bytes(schedule.name().name().value());
    }

    private static Map<String, String> headers(ScheduleInfo schedule, String id, String time) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("ce_specversion", "1.0");
        headers.put(ReservedHeaders.ID, id);
        headers.put("ce_source", CopiedTimes.SOURCE + schedule.name());
        headers.put(ReservedHeaders.TYPE, schedule.spec().type());
        headers.put("ce_time", time);
        headers.put("content-type", "application/json");
        return headers;
    }

    private static String data(ScheduleInfo schedule, Timetable.Due due) {
        String data =
                "{\"time\":\"" + local(schedule, due.timeMs()) + "\",\"skipped\":" + due.skipped();
        if (due.skipped() > 0) {
            data += ",\"skippedFrom\":\"" + local(schedule, due.firstMs()) + "\"";
        }
        return data + "}";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
