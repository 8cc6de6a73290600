package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.RedriveMarks;
import io.hadron.ddl.DocumentView;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Suggestions;
import io.hadron.operations.work.WorkerFacts;
import io.hadron.proto.batch.ReservedHeaders;
import java.util.List;

/**
 * A group or a pipeline, as the source of dead letters.
 *
 * @param input name of the stream that it consumes
 * @param deadLetter name of its dead-letter stream; empty = none. That of a group's {@link
 *     OwnLetters} may not exist yet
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

    /**
     * Finds an owner. A group with a dead-letter stream comes before a pipeline of its name. The
     * name of a group's own stream finds the letters from before it got a {@code deadLetter}.
     */
    public static LetterOwner find(Call call, ObjectNames names, String argument) {
        boolean named = argument.startsWith(PIPELINE);
        String rest = named ? argument.substring(PIPELINE.length()) : argument;
        ObjectRef ref = names.ref("Pipeline", rest);
        String keeper = named ? null : OwnLetters.owner(ref.name());
        if (keeper != null) {
            return ofGroup(call, new ObjectRef("Group", ref.namespace(), keeper)).withOwnLetters();
        }
        List<LetterOwner> found =
                call.admin().get(named ? "Pipeline" : "", ref.namespace(), ref.name()).stream()
                        .filter(object ->
                                object.ref().kind().equals("Pipeline")
                                        || (!named && object.ref().kind().equals("Group")))
                        .map(object -> resolved(call, object))
                        .toList();
        if (found.isEmpty() && named) {
            throw OperationFailure.failed("there is no " + ref, "list them with: hadron dlq list");
        }
        return found.isEmpty()
                ? ofGroup(call, names.ref("Group", rest))
                : found.stream()
                        .filter(owner -> found.size() == 1 || owner.hasStream(call))
                        .findFirst()
                        .orElse(found.getFirst());
    }

    /** A group's document leaves open what a missing {@code deadLetter} and {@code none} mean. */
    private static LetterOwner resolved(Call call, ObjectInfo object) {
        LetterOwner owner = of(object);
        if (owner.pipeline) {
            return owner;
        }
        if (owner.deadLetter.equals(GroupFields.NO_LETTERS.value())) {
            return ofGroup(call, object.ref());
        }
        boolean keeps =
                owner.deadLetter.isEmpty()
                        && WorkerFacts.of(object).featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                        && !Owned.isOwned(owner.name)
                        && !owner.namespace.equals(NamespaceName.SYSTEM.value());
        return keeps ? owner.withOwnLetters() : owner;
    }

    /** Tells whether a group keeps the messages that it gives up, in any stream. */
    public static boolean keepsLetters(Call call, GroupInfo group) {
        return !group.deadLetter().isEmpty()
                || call.admin().get("Group", group.namespace(), group.name()).stream()
                        .anyMatch(object -> resolved(call, object).hasOwnLetters());
    }

    /** Counts the own letters of a group that no redrive has sent back. They go with the group. */
    public static long ownLettersToRedrive(Call call, ObjectRef group) {
        long waiting = 0;
        for (ObjectInfo object : call.admin().get("Group", group.namespace(), group.name())) {
            // A group that has a deadLetter now may have own letters from before.
            LetterOwner owner = of(object).withOwnLetters();
            if (WorkerFacts.of(object).featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                    && owner.hasOwnLetters()) {
                for (PartitionOffsets present : owner.offsets(call)) {
                    waiting += LetterStates.ask(call, owner).unfinished(present);
                }
            }
        }
        return waiting;
    }

    private LetterOwner withOwnLetters() {
        return new LetterOwner(false, namespace, name, input, OwnLetters.nameFor(name));
    }

    /** Tells whether the stream is the owner's alone. */
    boolean hasOwnLetters() {
        return OwnLetters.isName(deadLetter);
    }

    /** Returns false without a dead-letter stream, and before a group's first own letter. */
    boolean hasStream(Call call) {
        return hasOwnLetters()
                ? !call.admin().get("Stream", namespace, deadLetter).isEmpty()
                : !deadLetter.isEmpty();
    }

    /** Returns the offsets of the dead-letter stream, and none before a first own letter. */
    List<PartitionOffsets> offsets(Call call) {
        String stream = letters();
        return hasStream(call) ? call.admin().offsets(stream, StartAt.first()) : List.of();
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
                    "add deadLetter: NAME to its spec and apply it"
                            + (pipeline
                                    ? ""
                                    : ". A group without that field keeps its own letters after hadron cluster upgrade"));
        }
        return namespace + "/" + deadLetter;
    }

    /** Returns the name of the group that remembers which letters were sent back. */
    String memory() {
        if (hasOwnLetters()) {
            return deadLetter;
        }
        return pipeline ? RedriveMarks.ofPipeline(name) : RedriveMarks.ofGroup(name);
    }

    /** Returns whether a group only remembers the letters of one of the other groups. */
    public static boolean isMemory(GroupInfo group, List<GroupInfo> others) {
        return group.name().startsWith(RedriveMarks.PIPELINE_PREFIX)
                || RedriveMarks.isOfPurges(group.name())
                || (group.name().startsWith(RedriveMarks.GROUP_PREFIX)
                        && others.stream()
                                .anyMatch(of ->
                                        of.namespace().equals(group.namespace())
                                                && RedriveMarks.ofGroup(of.name())
                                                        .equals(group.name())));
    }

    /** Tells whether the letter is this owner's, since several may share a dead-letter stream. */
    boolean owns(Message letter) {
        if (hasOwnLetters()) {
            return true;
        }
        if (DeadLetters.isOfPipeline(letter) != pipeline) {
            return false;
        }
        String instance = letter.header(ReservedHeaders.INSTANCE);
        return pipeline
                ? instance != null && instance.startsWith(fullName() + "/")
                : DeadLetters.isOf(letter, fullName());
    }
}
