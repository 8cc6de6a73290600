package io.hadron.operations.deadletter;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.admin.InstanceFilter;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The pipelines that read the stream to which a redrive publishes. A letter that reaches them is a
 * new event to them.
 */
final class RepeatedTriggers {
    private final Call call;
    private final LetterOwner owner;
    private final Map<String, SpecView> untold = new TreeMap<>();

    /** Null unless the owner is one of these pipelines. */
    private final @Nullable SpecView own;

    /**
     * Hashes of the keys that were sent to an owner with {@code unique}. It may not have read them.
     */
    private final Set<UUID> sentKeys = new HashSet<>();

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
        this.own = owner.pipeline() ? untold.get(owner.fullName()) : null;
    }

    /**
     * Throws if the owner would start nothing, since the letter would count as sent all the same.
     */
    void requireStart(Message record) {
        if (own == null) {
            return;
        }
        if (!isTrigger(record, own)) {
            throw LetterSender.refused(
                    "its type matches no trigger of the pipeline any more; add the trigger, or purge the letter");
        }
        byte[] key = record.key();
        if (key != null
                && isUnique(own)
                && (hasOpenInstance(record) || !sentKeys.add(UUID.nameUUIDFromBytes(key)))) {
            throw LetterSender.refused(
                    "another instance of its key is open; redrive it when that one has ended");
        }
    }

    private boolean hasOpenInstance(Message record) {
        InstanceFilter open = new InstanceFilter(false, true, "", record.keyText(), 1);
        return !call.admin().pipelines().instances(owner.fullName(), open).isEmpty();
    }

    /** Warns once of each pipeline that the record can start. */
    void warn(Message record, boolean onlyOwner) {
        if (onlyOwner) {
            untold.keySet().removeIf(name -> !isOwner(name));
        }
        for (var pipeline : new TreeMap<>(untold).entrySet()) {
            if (isTrigger(record, pipeline.getValue())) {
                untold.remove(pipeline.getKey());
                call.say(
                        "warning: the letters are new events to the pipeline "
                                + pipeline.getKey()
                                + ", which "
                                + InstanceReopener.NEW_KEYS
                                + (!isOwner(pipeline.getKey()) && dropsRepeats(pipeline.getValue())
                                        ? ", unless it takes them for duplicates"
                                        : ""));
            }
        }
    }

    /**
     * Below feature level 20, a pipeline with {@code unique} would drop its own letter as a
     * repeated trigger. From then on it knows the letter, and the id must stay for the other
     * consumers.
     */
    Event withFreshId(Event event, Message letter, Message whole) {
        return level < FeatureLevel.SAFE_DEFAULTS
                        && own != null
                        && isUnique(own)
                        && whole.id() != null
                ? event.withoutHeader(ReservedHeaders.ID)
                        .header(ReservedHeaders.ID, whole.id() + "+" + LetterSender.nameOf(letter))
                : event;
    }

    private boolean isOwner(String pipeline) {
        return owner.pipeline() && pipeline.equals(owner.fullName());
    }

    private boolean dropsRepeats(SpecView spec) {
        return isUnique(spec)
                || (level >= FeatureLevel.SAFE_DEFAULTS
                        && !spec.is(PipelineFields.DEDUPE, Duration.ZERO));
    }

    private static boolean isTrigger(Message record, SpecView spec) {
        List<String> triggers = spec.texts(PipelineFields.TRIGGERS);
        String type = record.unwrapped().type();
        return triggers.isEmpty()
                || (type != null
                        && triggers.stream()
                                .anyMatch(each -> TypePattern.parse(each).matches(type)));
    }

    private static boolean isUnique(SpecView spec) {
        return spec.is(PipelineFields.UNIQUE, true);
    }
}
