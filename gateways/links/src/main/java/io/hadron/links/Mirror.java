package io.hadron.links;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.mirror.SourceSight;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A mirror with a link, at one version of the metadata. */
record Mirror(StreamInfo stream, MirrorSpec.Linked spec) {
    static @Nullable Mirror of(@Nullable StreamInfo stream) {
        return stream != null && stream.spec().mirror() instanceof MirrorSpec.Linked spec
                ? new Mirror(stream, spec)
                : null;
    }

    static List<Mirror> all(MetadataView view) {
        return view.links().isEmpty()
                ? List.of()
                : view.streams().stream().flatMap(stream -> Stream.ofNullable(of(stream))).toList();
    }

    ObjectId id() {
        return stream.id();
    }

    String name() {
        return stream.name().toString();
    }

    String link() {
        return spec.link();
    }

    String source() {
        return spec.sourceName();
    }

    long epoch() {
        return stream.copy().epoch();
    }

    List<ControlGroup> groups(MetadataView view) {
        return view.controlGroupsOf(ControlGroupKind.SPC, id());
    }

    @Nullable SourceSight pin() {
        MirrorState.Pin pin = stream.copy().pin();
        return pin == null
                ? null
                : new SourceSight(
                        pin.cluster().toString(), pin.stream(), stream.spec().partitions());
    }

    boolean isPinnedLike(Mirror other) {
        return epoch() == other.epoch() && Objects.equals(pin(), other.pin());
    }

    boolean hasLimit(int recordBytes) {
        return stream.spec().maxRecordSize().bytes() == recordBytes;
    }

    /** Returns why the mirror has fewer partitions than its source; empty = it has all. */
    String obstacle() {
        return stream.copy().obstacle();
    }

    @Nullable Barred stop(int partition) {
        MirrorState.Stop stop = stream.copy().part(partition).stop();
        return stop == null
                ? null
                : new Barred(CopyState.valueOf(stop.reason().name()), stop.problem());
    }

    long unprovenAt(int partition) {
        return stream.copy().part(partition).unprovenAt();
    }

    long lostOffsets(int partition) {
        return stream.copy().part(partition).lostOffsets();
    }

    /** A partition that has never caught up lags since the mirror's creation. */
    long storedLagMs(int partition) {
        long heldAtMs = stream.copy().part(partition).heldAtMs();
        return Math.max(
                0,
                System.currentTimeMillis()
                        - (heldAtMs == 0 ? stream.meta().createdMs() : heldAtMs));
    }
}
