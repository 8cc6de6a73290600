package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.DURATION;
import static io.hadron.core.fields.ValueType.SIZE;
import static io.hadron.core.fields.ValueType.TEXT;
import static io.hadron.core.fields.ValueType.checkedText;
import static io.hadron.core.fields.ValueType.duration;
import static io.hadron.core.fields.ValueType.number;
import static io.hadron.core.fields.ValueType.oneOf;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.Dedupe.IdKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorSpec.Linked;
import io.hadron.core.model.MirrorSpec.Restored;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Timestamps;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The definition of a Stream. */
public final class StreamFields {
    private static final ValueType<Duration> AGE =
            DURATION.checked(time -> new Retention(time, null));
    private static final ValueType<DataSize> VOLUME =
            SIZE.checked(size -> new Retention(null, size));
    private static final ValueType<Duration> DELAY =
            duration(Retention.MIN_TIME, Retention.MAX_TIME, "1s to 100 years");
    private static final String TOPIC_NAME = "[-A-Za-z0-9_.]{1,249}";

    static final FieldTable<StreamSpec> SPEC = new FieldTable<>();

    public static final Field<StreamType> TYPE =
            SPEC.defaulted(
                            "type",
                            oneOf(StreamType.values(), StreamType::text),
                            StreamSpec::type,
                            StreamType.STANDARD)
                    .since(FeatureLevel.IDS_KEYS_DELAYS, "type: OutTable")
                    .doc("An OutTable stream stores each id once. A change replaces the stream.");
    public static final Field<Integer> PARTITIONS =
            SPEC.optional(
                            "partitions",
                            number(1, StreamSpec.MAX_PARTITIONS),
                            StreamSpec::partitions)
                    .onlyIf(StreamFields::hasOwnSizes)
                    .doc("Can only grow. By default unchanged, and usually 1 for a new stream.");
    public static final Field<Integer> REPLICAS =
            SPEC.optional("replicas", number(1, StreamSpec.MAX_REPLICAS), StreamSpec::replicas)
                    .onlyIf(spec -> !spec.grows())
                    .doc(
                            "Copies of each partition. By default unchanged. A new stream usually gets 3, as soon as there are enough nodes.");

    public static final FieldTable<Retention> RETENTION =
            SPEC.section("retention", StreamSpec::retention)
                    .doc("Which records are kept. By default all.");
    public static final Field<Duration> RETENTION_TIME =
            RETENTION
                    .optional("time", AGE, Retention::time)
                    .doc("Records older than this may be dropped. At least 1s.");
    public static final Field<DataSize> RETENTION_SIZE =
            RETENTION
                    .optional("size", VOLUME, Retention::size)
                    .doc("The bytes that each partition keeps. At least 1MiB.");
    public static final Field<Boolean> DELETES_UNFINISHED =
            RETENTION
                    .choice("unfinished", "delete", "keep", Retention::deletesUnfinished)
                    .since(FeatureLevel.SAFE_DEFAULTS, "retention.unfinished")
                    .doc(
                            "With delete, time and tombstoneTime also delete records that a group, a pipeline or a sink has not finished, and no finding reports such losses.");
    public static final FieldTable<LocalRetention> LOCAL =
            RETENTION
                    .section("local", Retention::local)
                    .since(FeatureLevel.TIERING, "retention.local")
                    .doc("What stays on the nodes' disks. Older records move to the tier.");
    public static final Field<Duration> LOCAL_TIME =
            LOCAL.optional("time", AGE, LocalRetention::time)
                    .doc("Records older than this leave the disks. At least 1s.");
    public static final Field<DataSize> LOCAL_SIZE =
            LOCAL.optional("size", VOLUME, LocalRetention::size)
                    .doc("The bytes that each partition keeps on disk. At least 1MiB.");
    public static final Field<Boolean> COMPACT =
            RETENTION
                    .flag("compact", Retention::compact)
                    .since(FeatureLevel.COMPACTION, "key compaction")
                    .doc("Keeps only the newest record of each key.");
    public static final Field<Duration> COMPACT_AFTER =
            RETENTION
                    .defaulted(
                            "compactAfter",
                            DELAY,
                            Retention::compactAfter,
                            Retention.DEFAULT_COMPACT_AFTER)
                    .onlyIf(Retention::compact)
                    .doc("How long a replaced record stays after its arrival.");
    public static final Field<Duration> TOMBSTONE_TIME =
            RETENTION
                    .defaulted(
                            "tombstoneTime",
                            DELAY,
                            Retention::tombstoneTime,
                            Retention.DEFAULT_TOMBSTONE_TIME)
                    .onlyIf(Retention::compact)
                    .doc("How long a tombstone stays after all replicas have applied it.");
    public static final Field<Duration> COMPACT_WITHIN =
            RETENTION
                    .optional("compactWithin", DELAY, Retention::compactWithin)
                    .doc("The longest wait of a record for compaction. By default tombstoneTime.");

    public static final Field<DataSize> MAX_RECORD_SIZE =
            SPEC.defaulted(
                            "maxRecordSize",
                            SIZE.checked(StreamFields::recordSize),
                            StreamSpec::maxRecordSize,
                            StreamSpec.DEFAULT_MAX_RECORD_SIZE)
                    .onlyIf(StreamFields::hasOwnSizes)
                    .doc("The limit for key, value and headers together. At most 100MiB.");
    public static final Field<OffsetKind> OFFSETS =
            SPEC.optional(
                            "offsets",
                            oneOf(OffsetKind.values(), OffsetKind::text),
                            StreamSpec::offsets)
                    .doc(
                            "Dense offsets start at 0 and have no gaps. Fixed at creation; by default spaced.");
    public static final Field<Boolean> WAS_COMPACTED =
            SPEC.flag("wasCompacted", StreamSpec::wasCompacted)
                    .doc(
                            "Written by the broker when key compaction is turned off. Cannot be removed.");
    public static final Field<Boolean> BROKER_TIMESTAMPS =
            SPEC.choice("timestamps", "broker", "producer", spec -> spec.timestamps().broker())
                    .doc("With broker, the time of arrival replaces the producer's timestamp.");

    public static final FieldTable<Timestamps> TIMESTAMP_LIMITS =
            SPEC.section("timestampLimits", StreamSpec::timestamps)
                    .onlyIf(spec -> spec.timestamps().hasLimits())
                    .doc("How far a producer's timestamp may lie from the broker's clock.");
    public static final Field<Duration> MAX_PAST =
            TIMESTAMP_LIMITS
                    .optional("past", DURATION, Timestamps::past)
                    .doc("Older records are refused. By default there is no limit.");
    public static final Field<Duration> MAX_FUTURE =
            TIMESTAMP_LIMITS
                    .optional("future", DURATION, Timestamps::future)
                    .doc(
                            "Records further ahead are refused. By default 1d; 36525d means no limit.");

    public static final FieldTable<Dedupe> DEDUPE =
            SPEC.section("dedupe", StreamSpec::dedupe).doc("How an OutTable stream remembers ids.");
    public static final Field<IdKind> IDS =
            DEDUPE.defaulted(
                            "ids",
                            oneOf(IdKind.values(), IdKind::text),
                            Dedupe::ids,
                            Dedupe.DEFAULT.ids())
                    .doc("The form of the ids. A change replaces the stream.");
    public static final Field<Duration> HORIZON =
            DEDUPE.defaulted("horizon", DURATION, Dedupe::horizon, Dedupe.DEFAULT.horizon())
                    .doc("How long an id is remembered.");
    public static final Field<Integer> MAX_IDS =
            DEDUPE.defaulted(
                            "maxIds",
                            number(1, Dedupe.MAX_IDS),
                            Dedupe::maxIds,
                            Dedupe.DEFAULT.maxIds())
                    .doc("The most ids that are remembered. Consecutive integers count once.");

    public static final FieldTable<MirrorSpec> MIRROR =
            SPEC.section("mirror", StreamSpec::mirror)
                    .doc("Makes the stream a read-only copy, until it is promoted.");
    public static final Field<String> MIRROR_LINK =
            MIRROR.optional("link", ValueType.NAME, ofLinked(Linked::link))
                    .doc("The link to the source cluster.");
    public static final Field<String> MIRROR_STREAM =
            MIRROR.optional("stream", TEXT, ofLinked(source -> source.stream().toString()))
                    .onlyIf(mirror -> mirror instanceof Linked linked && linked.topic() == null)
                    .doc("NAMESPACE/NAME or NAME at the source. By default the same name.");
    public static final Field<String> MIRROR_TOPIC =
            MIRROR.optional(
                            "topic",
                            checkedText(StreamFields::topic).matching(TOPIC_NAME),
                            mirror -> mirror instanceof Linked linked ? linked.topic() : null)
                    .doc(
                            "The topic at the source, in place of stream, if the link leads to Kafka.");
    public static final Field<Boolean> MIRROR_KAFKA_GROUPS =
            MIRROR.flag("kafkaGroups", ofLinked(Linked::kafkaGroups))
                    .doc(
                            "Copies the offsets of Kafka's groups in spite of recordsOnly. A written false implies recordsOnly.");

    public static final Field<Boolean> MIRROR_RECORDS_ONLY =
            MIRROR.flag("recordsOnly", ofLinked(Linked::recordsOnly))
                    .since(FeatureLevel.SAFE_DEFAULTS, "mirror.recordsOnly")
                    .doc("The link adds none of the source's groups, pipelines and connectors.");
    public static final Field<String> MIRROR_RESTORE =
            MIRROR.optional(
                            "restore",
                            checkedText(Restored::new),
                            mirror -> mirror instanceof Restored(String tag) ? tag : null)
                    .doc("Written by a running restore, in place of link.");

    private StreamFields() {}

    /** Omitted partitions and replicas are read as 1. The planner supplies their values. */
    static Optional<StreamSpec> read(FieldSource spec, ObjectRef self) {
        StreamType type = spec.get(TYPE);
        Dedupe dedupe = dedupe(spec, type);
        int partitions = spec.find(PARTITIONS).orElse(1);
        if (dedupe != null && partitions > 1) {
            spec.problem(PARTITIONS, "an OutTable stream has one partition");
        }
        return Optional.of(
                new StreamSpec(
                        type,
                        partitions,
                        spec.find(REPLICAS).orElse(1),
                        retention(spec.section(RETENTION)),
                        spec.get(MAX_RECORD_SIZE),
                        dedupe,
                        mirror(spec, self.qualified()),
                        spec.find(OFFSETS).orElse(null),
                        timestamps(spec),
                        spec.get(WAS_COMPACTED),
                        false));
    }

    private static Timestamps timestamps(FieldSource spec) {
        FieldSource limits = spec.section(TIMESTAMP_LIMITS);
        Duration past = limits.find(MAX_PAST).orElse(null);
        Duration future = limits.find(MAX_FUTURE).orElse(null);
        limits.finish();
        return new Timestamps(spec.get(BROKER_TIMESTAMPS), past, future);
    }

    private static @Nullable Dedupe dedupe(FieldSource spec, StreamType type) {
        FieldSource fields = spec.section(DEDUPE);
        if (type != StreamType.OUT_TABLE) {
            // A misspelled type has its own problem.
            if (spec.has(DEDUPE) && !spec.isWrong(TYPE)) {
                spec.problem(DEDUPE, "needs type: OutTable");
            }
            return null;
        }
        IdKind ids = fields.get(IDS);
        Duration horizon = fields.get(HORIZON);
        int maxIds = fields.get(MAX_IDS);
        fields.finish();
        return fields.valid(HORIZON, () -> new Dedupe(ids, horizon, maxIds)).orElse(Dedupe.DEFAULT);
    }

    private static Retention retention(FieldSource fields) {
        Duration time = fields.find(RETENTION_TIME).orElse(null);
        DataSize size = fields.find(RETENTION_SIZE).orElse(null);
        boolean compact = fields.get(COMPACT);
        Duration after =
                delay(fields, COMPACT_AFTER, compact).orElse(Retention.DEFAULT_COMPACT_AFTER);
        Duration tombstones =
                delay(fields, TOMBSTONE_TIME, compact).orElse(Retention.DEFAULT_TOMBSTONE_TIME);
        Duration within = delay(fields, COMPACT_WITHIN, compact).orElse(null);
        if (compact && within != null && within.compareTo(after) < 0) {
            fields.problem(COMPACT_WITHIN, "must be at least compactAfter");
        }
        LocalRetention local = local(fields);
        boolean deletesUnfinished = fields.get(DELETES_UNFINISHED);
        if (deletesUnfinished
                && !compact
                && !fields.has(RETENTION_TIME)
                && !fields.has(RETENTION_SIZE)) {
            fields.problem(
                    DELETES_UNFINISHED,
                    "has no effect without 'time', 'size' or 'compact'",
                    "remove it");
        }
        fields.finish();
        return new Retention(
                time, size, compact, after, tombstones, within, local, deletesUnfinished);
    }

    private static @Nullable LocalRetention local(FieldSource retention) {
        FieldSource fields = retention.section(LOCAL);
        Duration time = fields.find(LOCAL_TIME).orElse(null);
        DataSize size = fields.find(LOCAL_SIZE).orElse(null);
        fields.finish();
        if (retention.has(LOCAL)
                && !retention.isWrong(LOCAL)
                && !fields.has(LOCAL_TIME)
                && !fields.has(LOCAL_SIZE)) {
            retention.problem(LOCAL, "needs time, size, or both", "for example, local: {time: 6h}");
        }
        return time == null && size == null ? null : new LocalRetention(time, size);
    }

    private static Optional<Duration> delay(
            FieldSource fields, Field<Duration> field, boolean compact) {
        Optional<Duration> time = fields.find(field);
        if (time.isPresent() && !compact && !fields.isWrong(COMPACT)) {
            fields.problem(field, "needs compact: true");
        }
        return time;
    }

    private static @Nullable MirrorSpec mirror(FieldSource spec, QualifiedName own) {
        FieldSource fields = spec.section(MIRROR);
        if (!spec.has(MIRROR)) {
            return null;
        }
        MirrorSpec mirror =
                fields.has(MIRROR_RESTORE)
                        ? fields.find(MIRROR_RESTORE).map(Restored::new).orElse(null)
                        : linked(fields, own);
        fields.finish();
        for (Field<?> field : List.of(PARTITIONS, MAX_RECORD_SIZE)) {
            if (mirror instanceof Linked && spec.has(field)) {
                spec.problem(field, "a mirror takes this value from its source", "remove it");
            }
        }
        return mirror;
    }

    private static @Nullable Linked linked(FieldSource fields, QualifiedName own) {
        fields.require(MIRROR_LINK);
        Optional<String> link = fields.find(MIRROR_LINK);
        QualifiedName stream =
                fields.find(MIRROR_STREAM)
                        .flatMap(text -> fields.valid(MIRROR_STREAM, () -> source(text, own)))
                        .orElse(own);
        boolean kafkaGroups = fields.get(MIRROR_KAFKA_GROUPS);
        boolean recordsOnly =
                fields.get(MIRROR_RECORDS_ONLY)
                        || (fields.has(MIRROR_KAFKA_GROUPS) && !kafkaGroups);
        String topic = fields.find(MIRROR_TOPIC).orElse(null);
        if (topic != null && fields.has(MIRROR_STREAM)) {
            fields.problem(
                    MIRROR_TOPIC,
                    "a mirror has either a topic or a stream",
                    "keep topic for a link from Kafka, and stream for a link from Hadron");
        }
        return link.map(name -> new Linked(name, stream, kafkaGroups, topic, recordsOnly))
                .orElse(null);
    }

    private static String topic(String text) {
        if (!text.matches(TOPIC_NAME)) {
            throw new IllegalArgumentException(
                    "must be 1 to 249 of the characters a-z, A-Z, 0-9, -, _ and .");
        }
        return text;
    }

    private static QualifiedName source(String text, QualifiedName own) {
        int slash = text.indexOf('/');
        return new QualifiedName(
                slash < 0 ? own.namespace() : new NamespaceName(text.substring(0, slash)),
                ObjectName.ofStream(text.substring(slash + 1)));
    }

    private static DataSize recordSize(DataSize size) {
        if (size.bytes() < 1 || size.compareTo(StreamSpec.LARGEST_RECORD_SIZE) > 0) {
            throw new IllegalArgumentException(
                    size + ": must be 1B to " + StreamSpec.LARGEST_RECORD_SIZE);
        }
        return size;
    }

    private static boolean hasOwnSizes(StreamSpec spec) {
        return !(spec.mirror() instanceof Linked);
    }

    private static <T> FieldTable.Getter<MirrorSpec, T> ofLinked(Function<Linked, T> getter) {
        return mirror -> mirror instanceof Linked linked ? getter.apply(linked) : null;
    }
}
