package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans the streams of groups' {@link OwnLetters}. */
public final class LetterStreams {
    private LetterStreams() {}

    /** Returns null until the group has had a letter. */
    public static @Nullable StreamInfo of(MetadataView view, GroupInfo group) {
        return group.name().name().isOwned() ? null : view.stream(OwnLetters.of(group.name()));
    }

    /** Returns the streams with the letters of a stream's groups. */
    public static Stream<StreamInfo> ofGroupsOn(MetadataView view, StreamInfo input) {
        return view.groupsOf(input.id()).stream()
                .flatMap(group -> Stream.ofNullable(of(view, group)));
    }

    /** Returns the stream that takes a group's letters now, or null if there is none. */
    public static @Nullable StreamInfo target(MetadataView view, GroupInfo group) {
        if (group.spec().deadLetter() != null) {
            return view.stream(group.name().sibling(group.spec().deadLetter()));
        }
        return group.spec().choices().noLetters() ? null : of(view, group);
    }

    /**
     * Returns the change that creates a group's stream, and the group that remembers its redrives.
     * For a following group, both are mirrors.
     */
    public static ChangeSet creation(MetadataView view, GroupInfo group) {
        QualifiedName name = OwnLetters.of(group.name());
        MirrorSpec origin = origin(view, group);
        StreamSpec stream =
                new StreamSpec(
                                StreamType.STANDARD,
                                1,
                                SystemStreams.possible(view),
                                Retention.UNLIMITED,
                                // A link takes this limit from its source.
                                origin instanceof MirrorSpec.Linked
                                        ? StreamSpec.DEFAULT_MAX_RECORD_SIZE
                                        : StreamSpec.LARGEST_RECORD_SIZE)
                        .withMirror(origin);
        GroupSpec marks = GroupSpec.of(name.name()).withMirror(origin != null);
        return ChangeSet.apply(
                "",
                List.of(
                        new DesiredObject(name, Labels.NONE, stream, Origin.NONE),
                        new DesiredObject(name, Labels.NONE, marks, Origin.NONE)),
                ChangeSet.Options.NONE);
    }

    private static @Nullable MirrorSpec origin(MetadataView view, GroupInfo group) {
        StreamInfo input = group.spec().mirror() ? view.stream(group.streamId()) : null;
        MirrorSpec origin = input == null ? null : input.spec().mirror();
        return origin instanceof MirrorSpec.Linked source
                ? new MirrorSpec.Linked(
                        source.link(), source.stream().sibling(OwnLetters.of(group.name()).name()))
                : origin;
    }

    /** Checks the new streams of a change set. */
    static void check(PlannedState after) {
        for (PlannedChange change : after.changes()) {
            if (change.action() == ChangeAction.CREATE
                    && change.spec() instanceof StreamSpec stream) {
                if (OwnLetters.isName(change.ref().name())) {
                    checkOwner(after, change.ref(), stream);
                } else if (change.ref().name().equals(GroupFields.NO_LETTERS.value())) {
                    checkNobodyDrops(after, change);
                }
            }
        }
    }

    /** The group may have been deleted or promoted while the creation was on its way. */
    private static void checkOwner(PlannedState after, ObjectRef ref, StreamSpec stream) {
        ObjectRef owner = Owned.ownerOrSelf(ref);
        MetadataView view = after.before();
        if (!(view.object(owner) instanceof GroupInfo group
                && Objects.equals(origin(view, group), stream.mirror()))) {
            after.problems()
                    .add(
                            Problem.of(
                                    ProblemCode.STATE_CHANGED,
                                    owner + " has changed",
                                    "try again"));
        }
    }

    /** The document of such a group would seem to name the stream, while the group still drops. */
    private static void checkNobodyDrops(PlannedState after, PlannedChange stream) {
        for (GroupInfo group : after.before().groups()) {
            if (group.name().namespace().equals(stream.ref().namespaceName())
                    && group.spec().choices().noLetters()
                    && after.exists(group.ref())) {
                after.problems()
                        .add(
                                new Problem(
                                        ProblemCode.INVALID_NAME,
                                        stream.origin().of("metadata.name"),
                                        stream.ref()
                                                + ": "
                                                + group.ref()
                                                + " has deadLetter: none, and drops its letters",
                                        "give the stream another name"));
                return;
            }
        }
    }
}
