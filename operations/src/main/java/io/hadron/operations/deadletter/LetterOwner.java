package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.RedriveMarks;
import io.hadron.ddl.DocumentView;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Suggestions;
import io.hadron.proto.batch.ReservedHeaders;
import java.util.List;

/**
 * A group or a pipeline, as the source of dead letters.
 *
 * @param input name of the stream that it consumes
 * @param deadLetter name of its dead-letter stream; empty = none
 */
public record LetterOwner(
        boolean pipeline, String namespace, String name, String input, String deadLetter) {
    private static final String PIPELINE = "Pipeline/";

    static LetterOwner of(GroupInfo group) {
        return new LetterOwner(
                false, group.namespace(), group.name(), group.stream(), group.deadLetter());
    }

    static LetterOwner of(ObjectInfo object) {
        DocumentView document = DocumentViews.of(object);
        return new LetterOwner(
                object.ref().kind().equals("Pipeline"),
                object.ref().namespace(),
                object.ref().name(),
                document.input(),
                document.deadLetter());
    }

    /** Finds an owner. A group with a dead-letter stream comes before a pipeline of its name. */
    public static LetterOwner find(Call call, ObjectNames names, String argument) {
        boolean named = argument.startsWith(PIPELINE);
        String rest = named ? argument.substring(PIPELINE.length()) : argument;
        ObjectRef ref = names.ref("Pipeline", rest);
        List<LetterOwner> found =
                call.admin().get(named ? "Pipeline" : "", ref.namespace(), ref.name()).stream()
                        .filter(object ->
                                object.ref().kind().equals("Pipeline")
                                        || (!named && object.ref().kind().equals("Group")))
                        .map(LetterOwner::of)
                        .toList();
        if (found.isEmpty() && named) {
            throw OperationFailure.failed("there is no " + ref, "list them with: hadron dlq list");
        }
        return found.isEmpty()
                ? ofGroup(call, names.ref("Group", rest))
                : found.stream()
                        .filter(owner -> !owner.deadLetter.isEmpty())
                        .findFirst()
                        .orElse(found.getFirst());
    }

    private static LetterOwner ofGroup(Call call, ObjectRef group) {
        try {
            return of(call.admin().group(group.namespace() + "/" + group.name()));
        } catch (HadronException.NotFound e) {
            throw Suggestions.explain(call, e, List.of(group));
        }
    }

    String kind() {
        return pipeline ? "pipeline" : "group";
    }

    String fullName() {
        return namespace + "/" + name;
    }

    String source() {
        return namespace + "/" + input;
    }

    /** Returns the full name of the dead-letter stream, and fails if there is none. */
    public String letters() {
        if (deadLetter.isEmpty()) {
            throw OperationFailure.failed(
                    "the " + kind() + " " + fullName() + " has no dead-letter stream",
                    "add deadLetter: NAME to its spec and apply it");
        }
        return namespace + "/" + deadLetter;
    }

    /** Returns the name of the group that remembers which letters were sent back. */
    String memory() {
        return pipeline ? RedriveMarks.ofPipeline(name) : RedriveMarks.ofGroup(name);
    }

    /** Returns whether a group only remembers the letters of one of the other groups. */
    public static boolean isMemory(GroupInfo group, List<GroupInfo> others) {
        return group.name().startsWith(RedriveMarks.PIPELINE_PREFIX)
                || (group.name().startsWith(RedriveMarks.GROUP_PREFIX)
                        && others.stream()
                                .anyMatch(of ->
                                        of.namespace().equals(group.namespace())
                                                && RedriveMarks.ofGroup(of.name())
                                                        .equals(group.name())));
    }

    /** Tells whether the letter is this owner's, since several may share a dead-letter stream. */
    boolean owns(Message letter) {
        if (DeadLetters.isOfPipeline(letter) != pipeline) {
            return false;
        }
        String instance = letter.header(ReservedHeaders.INSTANCE);
        return pipeline
                ? instance != null && instance.startsWith(fullName() + "/")
                : DeadLetters.isOf(letter, fullName());
    }
}
