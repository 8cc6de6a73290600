package io.hadron.operations.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.operations.Json;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The facts that a node sends beside a document. Each exists only for some kinds of objects. */
public final class ObjectFacts {
    private final JsonNode facts;

    private ObjectFacts(JsonNode facts) {
        this.facts = facts;
    }

    public static ObjectFacts of(ObjectInfo info) {
        try {
            return new ObjectFacts(Json.parse(info.json()));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the link of a promoted mirror; empty = none. */
    public String promotedFrom() {
        return facts.path("promotedFrom").asText();
    }

    /** Returns the topic of Kafka that a promoted stream has copied; empty = none. */
    public String promotedTopic() {
        return facts.path("promotedTopic").asText();
    }

    /** Returns the ends at which that topic was promoted, by partition; -1 = unknown. */
    public List<Long> promotedEnds() {
        return Json.texts(facts.path("promotedEnds")).stream().map(Long::valueOf).toList();
    }

    /** Returns the tag of the restore that made a stream; empty = none. */
    public String restoredFrom() {
        return facts.path("restoredFrom").asText();
    }

    /** Returns the partitions of a mirror, which follow its source. */
    int partitions() {
        return facts.path("partitions").asInt();
    }

    /** Returns the limit of a mirror, which follows its source. */
    long maxRecordBytes() {
        return facts.path("maxRecordBytes").asLong();
    }

    /**
     * Returns the present replicas of a stream that gains more as nodes join, or will after the
     * upgrade; 0 = another object.
     */
    public int growsFrom() {
        return facts.path("growsFrom").asInt();
    }

    /** Returns true for a mirror whose link adds all consumers of its source. */
    public boolean followsAll() {
        return facts.path("followsAll").asBoolean();
    }

    /**
     * Says how a mirror's followers differed at the link's last look, as in "lacks X"; or empty.
     */
    public String leftBehind() {
        return facts.path("leftBehind").asText();
    }

    /** Returns true for a paused schedule. */
    public boolean paused() {
        return facts.path("paused").asBoolean();
    }

    /** Returns null unless the object is a namespace with a disk quota. */
    public @Nullable NamespaceStatus diskUse() {
        JsonNode quota = facts.get("diskQuotaBytes");
        return quota == null
                ? null
                : new NamespaceStatus(facts.path("diskUsedBytes").asLong(), quota.asLong());
    }

    /** Needs an object from {@code describe}, or from a list of the kind Schedule alone. */
    public ScheduleStatus schedule() {
        return new ScheduleStatus(
                facts.path("state").asText("unknown"),
                paused(),
                facts.path("problem").asText("it has just been deleted"),
                Json.texts(facts.path("next")).stream().map(Instant::parse).toList(),
                number("partition"),
                Json.text(facts, "leader"),
                time("last"),
                number("lastOffset"),
                time("overdueSince"),
                time("pausedSince"),
                number("skipped"),
                time("skippedFrom"));
    }

    private @Nullable Long number(String name) {
        return facts.hasNonNull(name) ? facts.get(name).asLong() : null;
    }

    private @Nullable Instant time(String name) {
        String text = Json.text(facts, name);
        return text == null ? null : Instant.parse(text);
    }
}
