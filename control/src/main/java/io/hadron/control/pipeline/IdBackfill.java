package io.hadron.control.pipeline;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineEntry.EventId;
import io.hadron.core.pipeline.model.PipelineEntry.Identified;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Reads the ids of the events that instances took below feature level 13, so that their repeats end
 * no further wait. Shard thread only.
 */
final class IdBackfill {
    private static final int INSTANCES_PER_ROUND = 10_000;
    private static final int BYTES_PER_ROUND = 1 << 20;
    private static final long DONE = -1;

    private final ObjectId id;
    private final PipelineWriter writer;
    private long from;
    private boolean busy;

    IdBackfill(ObjectId id, PipelineWriter writer) {
        this.id = id;
        this.writer = writer;
    }

    void run(PipelineView view) {
        if (busy) {
            return;
        }
        busy = true;
        List<Long> owners = new ArrayList<>();
        List<PayloadRef> events = new ArrayList<>();
        Iterator<InstanceView> instances = view.instances(from, false).iterator();
        long bytes = 0;
        for (int i = 0;
                i < INSTANCES_PER_ROUND && bytes < BYTES_PER_ROUND && instances.hasNext();
                i++) {
            InstanceView instance = instances.next();
            for (PayloadRef event : instance.unidentifiedEvents()) {
                owners.add(instance.offset());
                events.add(event);
                bytes += event.size();
            }
        }
        long next = instances.hasNext() ? instances.next().offset() : DONE;
        writer.hurry();
        writer.afterCommit(
                () ->
                        writer.payloads.load(
                                events, loaded -> writer.change(() -> log(owners, loaded, next))),
                () -> {});
    }

    private void log(List<Long> owners, PayloadCache.Loaded loaded, long next) {
        busy = false;
        Failure failure = loaded.failure();
        // Events that have moved are read again. Damage is reported when a stage needs the event.
        if (writer.view.pipeline(id) == null
                || (failure != null && failure.getCode() != ErrorCode.STORAGE_DAMAGED.number())) {
            return;
        }
        List<EventId> ids = new ArrayList<>();
        for (int i = 0; i < loaded.payloads().size(); i++) {
            ids.add(new EventId(owners.get(i), Events.id(Events.record(loaded.payloads().get(i)))));
        }
        writer.step(new PipelineInput.Identify(new Identified(id, ids, next == DONE)));
        from = next;
    }
}
