package io.hadron.cli.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.session.Session;
import io.hadron.client.Message;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.RenderedYaml;
import io.hadron.proto.batch.ReservedHeaders;
import java.util.List;

/**
 * A group or a pipeline, as the source of dead letters.
 *
 * @param input name of the stream that it consumes
 * @param deadLetter name of its dead-letter stream; empty = none
 */
record LetterOwner(
        boolean pipeline, String namespace, String name, String input, String deadLetter) {
    static final String HELP =
            "[NAMESPACE/]NAME of a group or a pipeline; Pipeline/NAMESPACE/NAME if both exist.";
    private static final String PIPELINE = "Pipeline/";
    private static final String PIPELINE_PREFIX = "redrive-pipeline.";

    static LetterOwner of(GroupInfo group) {
        return new LetterOwner(
                false, group.namespace(), group.name(), group.stream(), group.deadLetter());
    }

    static LetterOwner of(ObjectInfo object) {
        JsonNode spec = RenderedYaml.read(object.yaml()).path("spec");
        boolean pipeline = object.ref().kind().equals("Pipeline");
        return new LetterOwner(
                pipeline,
                object.ref().namespace(),
                object.ref().name(),
                spec.path(pipeline ? "input" : "stream").asText(),
                spec.path("deadLetter").asText());
    }

    /** Finds an owner. A group with a dead-letter stream comes before a pipeline of its name. */
    static LetterOwner find(Session session, String argument) {
        boolean named = argument.startsWith(PIPELINE);
        String rest = named ? argument.substring(PIPELINE.length()) : argument;
        ObjectRef ref = session.names().ref("Pipeline", rest);
        List<LetterOwner> found =
                session.admin().get("", ref.namespace(), ref.name()).stream()
                        .filter(object ->
                                object.ref().kind().equals("Pipeline")
                                        || (!named && object.ref().kind().equals("Group")))
                        .map(LetterOwner::of)
                        .toList();
        if (found.isEmpty() && named) {
            throw OperationFailure.failed("there is no " + ref, "list them with: hadron dlq list");
        }
        return found.isEmpty()
                ? of(session.admin().group(session.group(rest)))
                : found.stream()
                        .filter(owner -> !owner.deadLetter.isEmpty())
                        .findFirst()
                        .orElse(found.getFirst());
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
    String letters() {
        if (deadLetter.isEmpty()) {
            throw OperationFailure.failed(
                    "the " + kind() + " " + fullName() + " has no dead-letter stream",
                    "add deadLetter: NAME to its spec and apply it");
        }
        return namespace + "/" + deadLetter;
    }

    /** Returns the name of the group that remembers which letters were sent back. */
    String memory() {
        String whole = PIPELINE_PREFIX + name;
        if (!pipeline) {
            return Redriving.groupOf(name);
        }
        return whole.length() <= 100
                ? whole
                : whole.substring(0, 90) + "." + Integer.toHexString(name.hashCode());
    }

    static boolean isMemoryOfPipeline(String group) {
        return group.startsWith(PIPELINE_PREFIX);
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
