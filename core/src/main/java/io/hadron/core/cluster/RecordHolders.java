package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.ShareGroupNames;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the <em>holders</em> of a stream: the pipelines and groups whose unfinished records {@code
 * retention.time} and {@code tombstoneTime} do not delete. A sink or a source holds through its
 * group. A dead letter is unfinished until its owner has redriven or purged it.
 */
public final class RecordHolders {
    private RecordHolders() {}

    /** Tells whether a stream with this retention can have holders. */
    public static boolean isOn(int featureLevel, Retention retention) {
        return featureLevel >= FeatureLevel.SAFE_DEFAULTS && !retention.deletesUnfinished();
    }

    /**
     * Returns the holders that consume a stream. A stream without a limit needs none.
     *
     * @param retention that is enforced; a partition learns of a change later than the view does
     */
    public static List<SchemaObject> of(MetadataView view, ObjectId stream, Retention retention) {
        return of(view, stream, retention, RecordHolders::mayHold);
    }

    /** Returns the holders of restored records: every group and pipeline, whatever the rules. */
    public static List<SchemaObject> ofRestored(
            MetadataView view, ObjectId stream, Retention retention) {
        return of(view, stream, retention.withDeletesUnfinished(false), _ -> true);
    }

    private static List<SchemaObject> of(
            MetadataView view, ObjectId stream, Retention retention, Predicate<GroupInfo> holds) {
        if (!needsHolders(view, retention)
                || view.controlGroup(ControlGroupKind.SCC, stream, 0) == null) {
            return List.of();
        }
        return Stream.<SchemaObject>concat(
                        view.groupsOf(stream).stream()
                                .filter(group -> holds.test(group) && !isRedriveMark(view, group)),
                        view.pipelinesOf(stream).stream())
                .toList();
    }

    /** Returns the groups and pipelines that hold their dead letters in a stream. */
    public static List<SchemaObject> ofLetters(
            MetadataView view, QualifiedName stream, Retention retention) {
        return needsHolders(view, retention) ? view.letterOwnersOf(stream) : List.of();
    }

    /** Returns the groups that remember an owner's redrives and purges. Each comes at first use. */
    public static List<GroupInfo> marksOf(MetadataView view, SchemaObject owner, ObjectId letters) {
        boolean pipeline = owner.ref().kind() == Kind.PIPELINE;
        String name = owner.ref().name();
        List<String> marks =
                List.of(
                        pipeline ? RedriveMarks.ofPipeline(name) : RedriveMarks.ofGroup(name),
                        RedriveMarks.ofPurges(pipeline, name));
        return view.groupsOf(letters).stream()
                .filter(group -> marks.contains(group.name().name().value()))
                .toList();
    }

    private static boolean needsHolders(MetadataView view, Retention retention) {
        return isOn(view.featureLevel(), retention) && retention.removesRecords();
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
                && mayHold(group);
    }

    /** Kafka's clients leave groups behind, and rely on retention to bound their topics. */
    private static boolean mayHold(GroupInfo group) {
        return !group.meta().labels().values().containsKey(ShareGroupNames.CREATED_LABEL);
    }

    /** Such a group holds only through its owner, and only that owner's letters. */
    private static boolean isRedriveMark(MetadataView view, GroupInfo group) {
        return RedriveMarks.isName(group.name().name().value())
                && !view.letterOwnersOf(group.name().sibling(group.spec().stream())).isEmpty();
    }
}
