package io.hadron.control.pipeline;

import io.hadron.core.model.JsonText;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.state.NoticeQueue.InstanceNotice;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Builds the CloudEvent about the end of an instance. */
final class EndEvents {
    private EndEvents() {}

    /**
     * @param results the records of all results; null = they are too large for the event
     * @param needsKey the stream is compacted
     */
    static ByteBuffer of(
            QualifiedName pipeline,
            String instance,
            InstanceNotice notice,
            ByteBuffer root,
            @Nullable List<ByteBuffer> results,
            boolean needsKey) {
        NoticeBody.End end = (NoticeBody.End) notice.body();
        byte[] key = Events.record(root).copyKey();
        JsonText json =
                new JsonText()
                        .put("pipeline", pipeline.toString())
                        .put("instance", instance)
                        .put("run", end.run())
                        .put("revision", end.revision())
                        .put(
                                "state",
                                end.state().equals("deadLettered")
                                        ? InstancePhase.DEAD_LETTERED.name()
                                        : end.state().toUpperCase(Locale.ROOT))
                        .put("started", Instant.ofEpochMilli(end.startedMs()).toString())
                        .put("at", Instant.ofEpochMilli(end.atMs()).toString());
        putBytes(json, "key", key, JsonText::put);
        if (!end.stage().isEmpty()) {
            json.put("stage", end.stage());
        }
        if (!end.reason().isEmpty()) {
            json.put("reason", end.reason());
        }
        if (results == null) {
            json.put("outputsOmitted", true);
        } else {
            json.put("outputs", outputs(end, results.iterator()));
        }
        return BatchBuilder.single(
                end.atMs(),
                key == null && needsKey ? instance.getBytes(StandardCharsets.UTF_8) : key,
                json.toString().getBytes(StandardCharsets.UTF_8),
                List.of(
                        Events.header("ce_specversion", "1.0"),
                        Events.header(ReservedHeaders.ID, notice.work()),
                        Events.header("ce_source", "/hadron/pipelines/" + pipeline),
                        Events.header(ReservedHeaders.TYPE, pipeline.name() + "." + end.state()),
                        Events.header("ce_time", Instant.ofEpochMilli(end.atMs())),
                        Events.header("content-type", "application/json")));
    }

    private static JsonText outputs(NoticeBody.End end, Iterator<ByteBuffer> records) {
        JsonText outputs = new JsonText();
        for (NoticeBody.Result result : end.results()) {
            List<JsonText> values = new ArrayList<>();
            for (int i = 0; i < result.records(); i++) {
                values.add(describe(Events.record(records.next())));
            }
            String name = result.stage() + "." + result.output();
            if (result.list() && result.records() >= 0) {
                outputs.putObjects(name, values);
            } else if (!values.isEmpty()) {
                outputs.put(name, values.getFirst());
            }
        }
        return outputs;
    }

    private static JsonText describe(RecordView record) {
        JsonText json = new JsonText();
        String type = Events.text(record, ReservedHeaders.TYPE);
        if (type != null) {
            json.put("type", type);
        }
        putBytes(json, "key", record.copyKey(), JsonText::put);
        putBytes(json, "value", record.copyValue(), JsonText::putValue);
        return json;
    }

    private interface Field {
        JsonText put(JsonText json, String name, String text);
    }

    private static void putBytes(JsonText json, String name, byte @Nullable [] bytes, Field field) {
        if (bytes == null) {
            return;
        }
        try {
            field.put(
                    json,
                    name,
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException _) {
            json.put(name, Base64.getEncoder().encodeToString(bytes))
                    .put(name + "Encoding", "base64");
        }
    }
}
