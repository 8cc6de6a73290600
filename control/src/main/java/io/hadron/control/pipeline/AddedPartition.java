package io.hadron.control.pipeline;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.peer.EventMessage;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives a partition that was added to an input the pause of its pipeline. Each partition stores the
 * pause itself, so the new one asks the first before it begins. Shard thread only.
 */
final class AddedPartition {
    private static final long REPEAT_MS = 200;

    private final PipelineWriter writer;
    private final InputTimes times;

    /** The actions that define the pipelines which wait for an answer. */
    private final Map<ObjectId, Runnable> waiting = new TreeMap<>();

    AddedPartition(PipelineWriter writer, InputTimes times) {
        this.writer = writer;
        this.times = times;
    }

    void begin(ObjectId pipeline, Runnable define) {
        if (writer.partition.place().index() == 0
                || writer.metadata().featureLevel() < FeatureLevel.SURVIVAL) {
            define.run();
        } else if (waiting.put(pipeline, define) == null) {
            ask(pipeline);
        }
    }

    private void ask(ObjectId pipeline) {
        if (writer.metadata().pipeline(pipeline) == null) {
            waiting.remove(pipeline);
        } else if (waiting.containsKey(pipeline)) {
            new Siblings(pipeline, writer, times).send(0, EventMessage.newBuilder().setAdded(true));
            writer.later(REPEAT_MS, () -> ask(pipeline));
        }
    }

    /** Takes the question or its answer. */
    void received(ObjectId pipeline, EventMessage message) {
        Runnable define = message.hasPaused() ? waiting.remove(pipeline) : null;
        if (define != null) {
            define.run();
        }
        PipelineView view = writer.view.pipeline(pipeline);
        if (view != null && define != null) {
            writer.step(new PipelineInput.SetPaused(pipeline, message.getPaused()));
        } else if (view != null && message.hasAdded()) {
            Siblings siblings = new Siblings(pipeline, writer, times);
            EventMessage.Builder answer = EventMessage.newBuilder().setPaused(view.isPausedHere());
            siblings.afterCommit(() -> siblings.send(message.getPartition(), answer));
        }
    }
}
