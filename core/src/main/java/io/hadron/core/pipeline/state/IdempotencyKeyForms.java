package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineEntry;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers, by stage and ranges of offsets, whether keys are based on an event's work id or on its
 * place. Released workers can build only the second form, and a task must never change its key.
 */
public final class IdempotencyKeyForms {
    private static final long BY_PLACE = 0;
    private static final long BY_WORK = 1;

    // Two further facts about keys are stored as ranges, under names that no stage has.
    private static final String SALT = "";
    private static final String RENEWAL = "#";

    /** The form of each range, by its end. A range begins where the one before it ends. */
    private final SortedMap<String, NavigableMap<Long, Long>> stages = new TreeMap<>();

    /** Returns the number that stands for the origin of events without one, or 0. */
    public long salt() {
        NavigableMap<Long, Long> ranges = stages.get(SALT);
        return ranges == null ? 0 : ranges.firstKey();
    }

    public static PipelineEntry.KeysChosen salted(ObjectId pipeline, long salt) {
        return new PipelineEntry.KeysChosen(pipeline, SALT, salt, false);
    }

    /**
     * Gives new keys to the events below an offset, which a deleted pipeline of this name has read.
     */
    void renew(long below, long number) {
        stages.put(RENEWAL, new TreeMap<>(Map.of(below, number)));
    }

    /** Returns the identity that the instance of an event gets. */
    @Nullable EventIdentity identify(InputEvent event) {
        NavigableMap<Long, Long> renewed = stages.get(RENEWAL);
        EventIdentity own = event.identity();
        return own == null || renewed == null || event.offset() >= renewed.firstKey()
                ? own
                : own.renewed(renewed.firstEntry().getValue());
    }

    /** Returns null while the form is open. */
    public @Nullable Boolean byWork(String stage, long offset) {
        NavigableMap<Long, Long> ranges = stages.get(stage);
        Map.Entry<Long, Long> range = ranges == null ? null : ranges.higherEntry(offset);
        return range == null ? null : Boolean.valueOf(range.getValue() == BY_WORK);
    }

    /** Adds a range, and drops those without instances. */
    void chosen(PipelineEntry.KeysChosen entry, InstanceTable instances) {
        NavigableMap<Long, Long> ranges =
                stages.computeIfAbsent(entry.stage(), _ -> new TreeMap<>());
        long form = entry.byWork() ? BY_WORK : BY_PLACE;
        if (!ranges.isEmpty() && ranges.lastEntry().getValue() == form) {
            ranges.pollLastEntry();
        } else {
            ranges.keySet()
                    .removeIf(end ->
                            new InstanceOffsets(instances, false)
                                            .ceiling(
                                                    Objects.requireNonNullElse(
                                                            ranges.lowerKey(end), 0L),
                                                    end)
                                    < 0);
        }
        ranges.put(entry.end(), form);
    }

    void write(ByteWriter out) {
        ListCodec.write(
                out,
                stages.entrySet(),
                stage -> {
                    out.writeText(stage.getKey());
                    ListCodec.writePairs(out, stage.getValue());
                });
    }

    /** Replaces all ranges. */
    void read(ByteReader in) {
        stages.clear();
        ListCodec.each(in, () -> stages.put(in.readText(), ListCodec.readPairs(in)));
    }
}
