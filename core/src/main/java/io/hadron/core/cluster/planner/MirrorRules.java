package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules for the field {@code mirror} of one object. */
public final class MirrorRules {
    private MirrorRules() {}

    /** Returns true if the link adds all consumers of a mirror's source, also later ones. */
    public static boolean followsAll(int featureLevel, StreamInfo stream) {
        return featureLevel >= FeatureLevel.SAFE_DEFAULTS
                && stream.spec().mirror() instanceof MirrorSpec.Linked source
                && !source.recordsOnly()
                && !stream.name().name().isOwned();
    }

    static boolean areUsedBy(DesiredObject wish) {
        return wish.spec() instanceof LinkSpec
                || (wish.spec() instanceof WorkSpec work && work.restore() != null)
                || (wish.spec() instanceof StreamSpec stream && stream.mirror() != null)
                || (wish.spec() instanceof GroupSpec group && group.mirror());
    }

    /** Returns true for a following pipeline, schedule or connector. */
    static boolean followsWorkflow(DesiredObject wish) {
        return wish.spec().follows() && wish.ref().kind() != Kind.GROUP;
    }

    /**
     * Only a mirror with a link may keep its records for another source, since its copier proves
     * continuity. A proof of Hadron means nothing to Kafka, and the reverse.
     */
    static boolean replaces(@Nullable MirrorSpec now, @Nullable MirrorSpec next) {
        return next != null
                && !next.equals(now)
                && !(now instanceof MirrorSpec.Linked from
                        && next instanceof MirrorSpec.Linked to
                        && from.fromKafka() == to.fromKafka());
    }

    /**
     * Gives a mirror with a link the values that it has taken from its source.
     *
     * @param now null for a new or replaced stream
     */
    static StreamSpec followed(
            DesiredObject wish, @Nullable StreamInfo now, StreamSpec next, List<Problem> problems) {
        if (!(next.mirror() instanceof MirrorSpec.Linked)) {
            return next;
        }
        StreamSpec kept = now == null ? StreamSpec.standard() : now.spec();
        DataSize size = next.maxRecordSize();
        if (next.partitions() != kept.partitions()
                || !(size.equals(kept.maxRecordSize())
                        || size.equals(StreamSpec.DEFAULT_MAX_RECORD_SIZE))) {
            problems.add(
                    refusal(
                            wish,
                            "partitions and maxRecordSize of a mirror follow its source",
                            "change them at the source"));
        }
        return next.withPartitions(kept.partitions()).withMaxRecordSize(kept.maxRecordSize());
    }

    /** Refuses a document that would end a mirror without a promotion. */
    static Optional<Problem> removal(DesiredObject wish, @Nullable SchemaObject now) {
        if (areUsedBy(wish) || followsWorkflow(wish)) {
            return Optional.empty();
        }
        if (now instanceof StreamInfo stream && stream.spec().mirror() != null) {
            MirrorSpec origin = stream.spec().mirror();
            return Optional.of(
                    refusal(
                            wish,
                            "it mirrors " + origin.source() + ", and spec.mirror cannot be removed",
                            switch (origin) {
                                case MirrorSpec.Linked linked ->
                                        "keep spec.mirror, or first: hadron link promote "
                                                + linked.link()
                                                + " "
                                                + stream.name();
                                case MirrorSpec.Restored _ ->
                                        "repeat hadron backup restore, or delete the stream";
                            }));
        }
        return now != null && now.spec().follows()
                ? Optional.of(
                        refusal(
                                wish,
                                "it follows the source of its stream, and spec.mirror cannot be removed",
                                "keep "
                                        + (wish.spec() instanceof WorkSpec
                                                ? "spec.mirror"
                                                : "mirror: true")
                                        + " until the stream is promoted; a local "
                                        + wish.ref().kind().text().toLowerCase(Locale.ROOT)
                                        + " needs another name"))
                : Optional.empty();
    }

    /** The losses that the field adds to a change or a replacement. */
    static List<String> losses(SchemaObject now, Target target) {
        if (now instanceof SchemaObject.ScheduleInfo schedule
                && target.spec().follows()
                && !schedule.spec().mirror()) {
            return List.of("the schedule stops until its stream is promoted");
        }
        MirrorSpec origin = target instanceof Target(_, StreamSpec next) ? next.mirror() : null;
        if (origin == null || !(now instanceof StreamInfo stream)) {
            return List.of();
        }
        MirrorSpec former = stream.copy().promotedFrom();
        if (former != null && origin.source().equals(former.source())) {
            return List.of(
                    "the stream was promoted from this source, so spec.mirror may be outdated");
        }
        if (replaces(stream.spec().mirror(), origin)) {
            return List.of("an empty mirror of " + origin.source() + " takes its place");
        }
        return List.of();
    }

    private static Problem refusal(DesiredObject wish, String message, String advice) {
        return new Problem(
                ProblemCode.INVALID_VALUE,
                wish.origin().of("spec.mirror"),
                wish.ref() + ": " + message,
                advice);
    }
}
