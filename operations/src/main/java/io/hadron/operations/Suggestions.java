package io.hadron.operations;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.Spelling;
import java.util.Collection;
import java.util.List;

/** Finds the objects that the user may have meant by a missing one. */
public final class Suggestions {

    private Suggestions() {}

    /** Adds similar names to a failure. */
    public static OperationFailure explain(
            Call call, HadronException.NotFound failure, List<ObjectRef> subjects) {
        String hint = "";
        for (ObjectRef subject : subjects) {
            if (hint.isEmpty()) {
                hint = hint(call, subject);
            }
        }
        return new OperationFailure(
                FailureKind.NOT_FOUND,
                failure.fault().message() + " [" + failure.code() + "]",
                (hint + " " + failure.advice()).strip(),
                failure);
    }

    public static OperationFailure missing(Call call, ObjectRef ref) {
        return new OperationFailure(
                FailureKind.NOT_FOUND,
                "there is no " + ref,
                (hint(call, ref) + " List all: hadron get " + ref.kind()).strip());
    }

    /** Suggests what the user may have meant by a missing object; empty = no suggestion. */
    private static String hint(Call call, ObjectRef subject) {
        try {
            if (subject.namespace().isEmpty()) {
                List<ObjectInfo> ofKind = call.admin().get(subject.kind(), "", "");
                return Spelling.didYouMean(subject.name(), names(ofKind, subject.kind(), ""));
            }
            if (subject.namespace().equals(NamespaceName.SYSTEM.value())) {
                // Plain lists hide this namespace, and its streams may not exist yet.
                List<String> streams = List.of("events", "audit", "metrics");
                return subject.kind().equals("Stream") && !streams.contains(subject.name())
                        ? "The system streams are events, audit and metrics."
                        : "";
            }
            List<ObjectInfo> all = call.admin().get("", "", "");
            List<String> namespaces = names(all, "Namespace", "");
            if (!namespaces.contains(subject.namespace())) {
                return ("There is no namespace "
                                + subject.namespace()
                                + ". "
                                + Spelling.didYouMean(subject.namespace(), namespaces))
                        .strip();
            }
            List<String> siblings = names(all, subject.kind(), subject.namespace());
            if (siblings.contains(subject.name())) {
                return "";
            }
            String near = Spelling.didYouMean(subject.name(), siblings);
            return near.isEmpty() ? elsewhere(subject, all) : near;
        } catch (HadronException e) {
            // Suggestions are optional; the original failure is reported anyway.
            return "";
        }
    }

    private static String elsewhere(ObjectRef subject, Collection<ObjectInfo> all) {
        return all.stream()
                .map(ObjectInfo::ref)
                .filter(ref -> ref.kind().equals(subject.kind()))
                .filter(ref -> ref.name().equals(subject.name()))
                .findFirst()
                .map(ref -> "Did you mean " + ref.namespace() + "/" + ref.name() + "?")
                .orElse("");
    }

    private static List<String> names(Collection<ObjectInfo> all, String kind, String namespace) {
        return all.stream()
                .map(ObjectInfo::ref)
                .filter(ref -> ref.kind().equals(kind) && ref.namespace().equals(namespace))
                .map(ObjectRef::name)
                .toList();
    }
}
