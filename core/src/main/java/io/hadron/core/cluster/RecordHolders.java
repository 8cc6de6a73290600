package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.ShareGroupNames;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the <em>holders</em> of a stream: the pipelines and groups whose unfinished records {@code
 * retention.time} does not delete. A sink holds through its group.
 */
public final class RecordHolders {
    private RecordHolders() {}

    /** Tells whether a stream with this retention can have holders. */
    public static boolean isOn(int featureLevel, Retention retention) {
        return featureLevel >= FeatureLevel.SAFE_DEFAULTS && !retention.deletesUnfinished();
    }

    /**
     * Returns the holders of a stream. A stream without a limit needs none.
     *
     * @param retention that is enforced; a partition learns of a change later than the view does
     */
    public static List<SchemaObject> of(MetadataView view, ObjectId stream, Retention retention) {
        if (!isOn(view.featureLevel(), retention)
                || (retention.time() == null && retention.size() == null)
                || view.controlGroup(ControlGroupKind.SCC, stream, 0) == null) {
            return List.of();
        }
        return Stream.<SchemaObject>concat(
                        view.groupsOf(stream).stream().filter(group -> mayHold(view, group)),
                        view.pipelinesOf(stream).stream())
                .toList();
    }

    /** Tells whether a stream has a holder, which also keeps a delayed record until it is due. */
    public static boolean exist(MetadataView view, @Nullable StreamInfo stream) {
        return stream != null && !of(view, stream.id(), stream.spec().retention()).isEmpty();
    }

    /** Tells whether age spares the messages that a group has not finished. */
    public static boolean includes(MetadataView view, GroupInfo group) {
        StreamInfo stream = view.stream(group.streamId());
        return stream != null
                && isOn(view.featureLevel(), stream.spec().retention())
                && mayHold(view, group);
    }

    /** Kafka's clients leave groups behind, and rely on retention to bound their topics. */
    private static boolean mayHold(MetadataView view, GroupInfo group) {
        return !group.meta().labels().values().containsKey(ShareGroupNames.CREATED_LABEL)
                && !isRedriveMark(view, group);
    }

    /** Such a group has no consumer, so the time of a dead-letter stream would have no effect. */
    private static boolean isRedriveMark(MetadataView view, GroupInfo group) {
        if (!RedriveMarks.isName(group.name().name().value())) {
            return false;
        }
        QualifiedName letters = group.name().sibling(group.spec().stream());
        return view.groups().stream()
                        .anyMatch(each -> names(each.name(), each.spec().deadLetter(), letters))
                || view.pipelines().stream()
                        .anyMatch(each -> names(each.name(), each.spec().deadLetter(), letters));
    }

    private static boolean names(
            QualifiedName owner, @Nullable ObjectName deadLetter, QualifiedName stream) {
        return deadLetter != null && owner.sibling(deadLetter).equals(stream);
    }
}
