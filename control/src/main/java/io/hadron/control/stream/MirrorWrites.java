package io.hadron.control.stream;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Failures;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import org.jspecify.annotations.Nullable;

/** Decides who may append to a mirror. All its offsets belong to its source. */
public final class MirrorWrites {
    private MirrorWrites() {}

    /** Returns the refusal of a new record, or null if the stream is no mirror. Any thread. */
    public static @Nullable Failure refusal(QualifiedName stream, StreamSpec spec) {
        MirrorSpec mirror = spec.mirror();
        return switch (mirror) {
            case null -> null;
            case MirrorSpec.Linked linked ->
                    readOnly(
                            stream,
                            mirror,
                            "Publish to the source, or make the mirror writable with: hadron link promote "
                                    + linked.link()
                                    + " "
                                    + stream);
            case MirrorSpec.Restored _ ->
                    readOnly(
                            stream,
                            mirror,
                            "Wait for hadron backup restore, or run that command again to finish the restore.");
        };
    }

    private static Failure readOnly(QualifiedName stream, MirrorSpec mirror, String advice) {
        return Failures.builder(
                        ErrorCode.READ_ONLY_MIRROR, stream + " is a mirror of " + mirror.source())
                .setAdvice(advice)
                .build();
    }

    /** Returns why a serving leader must append no batch of its own, or null. */
    static @Nullable Failure refusal(StreamController partition) {
        Failure refusal = refusal(partition.place().name(), partition.spec());
        // Copies of a promoted mirror rely on a new term for its own records.
        return refusal == null && partition.log().isMirrorTerm()
                ? Failures.builder(ErrorCode.UNAVAILABLE, partition.place() + " is being promoted")
                        .setOutcome(Outcome.DEFINITE)
                        .build()
                : refusal;
    }

    /**
     * Returns why the lineage of an import, or the lack of one, does not fit the mirror; or null.
     */
    static @Nullable Failure lineageRefusal(
            StreamController partition, ByteString lineage, boolean byLink) {
        PartitionPlace place = partition.place();
        // The metadata know before the shard that a new mirror has taken the kind of its source.
        SchemaObject.StreamInfo stream = partition.metadata().stream(place.stream());
        boolean dense = (stream == null ? partition.spec() : stream.spec()).isDense();
        try {
            if (dense == (Lineage.decode(lineage.toByteArray()) != null)) {
                return null;
            }
        } catch (IllegalArgumentException e) {
            return Failures.of(ErrorCode.INVALID_REQUEST, place + ": " + e.getMessage());
        }
        String cause =
                byLink
                        ? "unlike its source: delete the mirror, and create it again with hadron link mirror"
                        : "unlike the copied batches: update hadron, and repeat the restore";
        return Failures.of(
                ErrorCode.IMPORT_REFUSED,
                place.name() + " has " + (dense ? "dense" : "spaced") + " offsets, " + cause);
    }

    /** Returns why a serving leader takes no copied batches, or null. */
    static @Nullable Failure importRefusal(StreamController partition, boolean byLink) {
        PartitionPlace place = partition.place();
        // The metadata know of a promotion before the shard does.
        SchemaObject.StreamInfo stream = partition.metadata().stream(place.stream());
        MirrorSpec mirror = stream == null ? null : stream.spec().mirror();
        if (stream == null || mirror == null || !partition.log().isMirrorTerm()) {
            return Failures.of(
                    ErrorCode.IMPORT_REFUSED, place.name() + " is no mirror, or was promoted");
        }
        if (byLink != (mirror instanceof MirrorSpec.Linked)) {
            return Failures.of(
                    ErrorCode.IMPORT_REFUSED,
                    place.name() + " takes batches only from " + mirror.source());
        }
        var stop = stream.copy().part(place.index()).stop();
        return stop == null
                ? null
                : Failures.of(
                        ErrorCode.IMPORT_REFUSED,
                        "the copy into " + place + " has stopped: " + stop.problem());
    }
}
