package io.hadron.ddl;

import io.hadron.core.cluster.document.DesiredObject.StreamWish;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the spec of a Stream. */
final class StreamFields {
    private static final Set<String> TYPES =
            new LinkedHashSet<>(List.of(StreamType.STANDARD.text(), StreamType.OUT_TABLE.text()));

    private static final Set<String> ID_KINDS =
            new LinkedHashSet<>(List.of(Dedupe.IdKind.INTEGER.text(), Dedupe.IdKind.TEXT.text()));

    private StreamFields() {}

    /**
     * Returns the spec, or an empty result if a value is invalid. The problem is then reported to
     * the reader.
     */
    static Optional<StreamWish> read(FieldReader spec, QualifiedName name) {
        StreamType type = spec.word("type", StreamType::of, TYPES).orElse(StreamType.STANDARD);
        Dedupe dedupe = dedupe(spec, type);
        Optional<Integer> partitions = spec.integer("partitions", 1, StreamSpec.MAX_PARTITIONS);
        if (dedupe != null && partitions.orElse(1) > 1) {
            spec.problem("partitions", "an OutTable stream has one partition");
        }
        Optional<Integer> replicas = spec.integer("replicas", 1, StreamSpec.MAX_REPLICAS);
        Retention retention = retention(spec.mapping("retention"));
        DataSize maxRecordSize =
                spec.parsed("maxRecordSize", StreamFields::recordSize)
                        .orElse(StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        return Optional.of(
                new StreamWish(
                        type,
                        partitions.orElse(null),
                        replicas.orElse(null),
                        retention,
                        maxRecordSize,
                        dedupe,
                        MirrorFields.readMirror(spec, name)));
    }

    private static @Nullable Dedupe dedupe(FieldReader spec, StreamType type) {
        FieldReader fields = spec.mapping("dedupe");
        if (type != StreamType.OUT_TABLE) {
            // A misspelled type has its own problem.
            if (spec.has("dedupe") && !spec.isWrong("type")) {
                spec.problem("dedupe", "needs type: OutTable");
            }
            return null;
        }
        Dedupe plain = Dedupe.DEFAULT;
        Dedupe.IdKind ids = fields.word("ids", Dedupe.IdKind::of, ID_KINDS).orElse(plain.ids());
        Duration horizon = fields.duration("horizon").orElse(plain.horizon());
        int maxIds = fields.integer("maxIds", 1, Dedupe.MAX_IDS).orElse(plain.maxIds());
        fields.finish();
        return fields.valid("horizon", () -> new Dedupe(ids, horizon, maxIds)).orElse(plain);
    }

    private static Retention retention(FieldReader fields) {
        Duration time =
                fields.duration("time")
                        .flatMap(t -> fields.valid("time", () -> new Retention(t, null)))
                        .map(Retention::time)
                        .orElse(null);
        DataSize size =
                fields.size("size")
                        .flatMap(s -> fields.valid("size", () -> new Retention(null, s)))
                        .map(Retention::size)
                        .orElse(null);
        boolean compact = fields.flag("compact").orElse(false);
        Duration after =
                compactionTime(fields, "compactAfter", compact)
                        .orElse(Retention.DEFAULT_COMPACT_AFTER);
        Duration tombstones =
                compactionTime(fields, "tombstoneTime", compact)
                        .orElse(Retention.DEFAULT_TOMBSTONE_TIME);
        Duration within = compactionTime(fields, "compactWithin", compact).orElse(null);
        if (compact && within != null && within.compareTo(after) < 0) {
            fields.problem("compactWithin", "must be at least compactAfter");
        }
        fields.finish();
        return new Retention(time, size, compact, after, tombstones, within);
    }

    private static Optional<Duration> compactionTime(
            FieldReader fields, String name, boolean compact) {
        Optional<Duration> time = fields.duration(name);
        if (time.isEmpty()) {
            return time;
        }
        if (time.get().compareTo(Retention.MIN_TIME) < 0
                || time.get().compareTo(Retention.MAX_TIME) > 0) {
            fields.problem(name, "must be 1s to 100 years");
            return Optional.empty();
        }
        if (!compact && !fields.isWrong("compact")) {
            fields.problem(name, "needs compact: true");
        }
        return time;
    }

    private static DataSize recordSize(String text) {
        DataSize size = DataSize.parse(text);
        if (size.bytes() < 1 || size.compareTo(StreamSpec.LARGEST_RECORD_SIZE) > 0) {
            throw new IllegalArgumentException(
                    size + ": must be 1B to " + StreamSpec.LARGEST_RECORD_SIZE);
        }
        return size;
    }
}
