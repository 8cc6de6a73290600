package io.hadron.operations.deadletter;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.TypePattern;
import io.hadron.ddl.SpecView;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.work.WorkerFacts;
import io.hadron.proto.batch.ReservedHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The pipelines that read the stream to which a redrive publishes. A letter that reaches them is a
 * new event to them.
 */
final class RepeatedTriggers {
    private final Call call;
    private final LetterOwner owner;
    private final Map<String, SpecView> untold = new TreeMap<>();
    private final boolean ownerKnowsIds;
    private int level;

    RepeatedTriggers(Call call, LetterOwner owner, String stream) {
        this.call = call;
        this.owner = owner;
        String full = stream.contains("/") ? stream : "default/" + stream;
        for (ObjectInfo pipeline :
                call.admin().get("Pipeline", full.substring(0, full.indexOf('/')), "")) {
            LetterOwner reader = LetterOwner.of(pipeline);
            level = WorkerFacts.of(pipeline).featureLevel();
            if (reader.source().equals(full)) {
                untold.put(reader.fullName(), DocumentViews.of(pipeline).spec());
            }
        }
        SpecView own = owner.pipeline() ? untold.get(owner.fullName()) : null;
        this.ownerKnowsIds = own != null && isUnique(own);
    }

    /** Warns once of each pipeline that the record can start. */
    void warn(Message record, boolean onlyOwner) {
        if (onlyOwner) {
            untold.keySet().removeIf(name -> !owner.pipeline() || !name.equals(owner.fullName()));
        }
        String type = record.unwrapped().type();
        for (var pipeline : new TreeMap<>(untold).entrySet()) {
            List<String> triggers = pipeline.getValue().texts(PipelineFields.TRIGGERS);
            if (triggers.isEmpty()
                    || (type != null
                            && triggers.stream()
                                    .anyMatch(each -> TypePattern.parse(each).matches(type)))) {
                untold.remove(pipeline.getKey());
                call.say(
                        "warning: the letters are new events to the pipeline "
                                + pipeline.getKey()
                                + ", which "
                                + InstanceReopener.NEW_KEYS
                                + exception(pipeline.getKey(), pipeline.getValue()));
            }
        }
    }

    private String exception(String pipeline, SpecView spec) {
        if (!isUnique(spec)) {
            boolean drops =
                    !pipeline.equals(owner.fullName())
                            && level >= FeatureLevel.SAFE_DEFAULTS
                            && !spec.is(PipelineFields.DEDUPE, Duration.ZERO);
            return drops ? ", unless it takes them for duplicates" : "";
        }
        return ownerKnowsIds && pipeline.equals(owner.fullName())
                ? ". They get new ids, but one whose key has an open instance starts nothing"
                : ", unless it takes them for duplicates";
    }

    /** A pipeline with {@code unique} would drop its own letter as a repeated trigger. */
    Event withFreshId(Event event, Message letter, Message whole) {
        return ownerKnowsIds && whole.id() != null
                ? event.withoutHeader(ReservedHeaders.ID)
                        .header(ReservedHeaders.ID, whole.id() + "+" + LetterSender.nameOf(letter))
                : event;
    }

    private static boolean isUnique(SpecView spec) {
        return spec.is(PipelineFields.UNIQUE, true);
    }
}
