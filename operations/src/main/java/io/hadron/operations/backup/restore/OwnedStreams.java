package io.hadron.operations.backup.restore;

import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the saved streams of connectors, jobs and plugins with the new ones, whose names have new
 * ids. The own letters of a group keep their name.
 */
final class OwnedStreams {
    private final Map<ObjectRef, Map<Owned, SavedStream>> byOwner = new HashMap<>();

    private final Map<ObjectRef, SavedStream> letters = new HashMap<>();
    private final boolean hasState;

    OwnedStreams(SavedPoint point) {
        this.hasState = point.hasState();
        for (SavedStream stream : point.contents().streams()) {
            ObjectRef ref = Draft.stream(stream.name());
            Owned part = Owned.part(ref.name());
            if (part != null && part.isRestored()) {
                byOwner.computeIfAbsent(owner(ref.namespace(), ref.name()), _ -> new TreeMap<>())
                        .put(part, stream);
            } else if (OwnLetters.isName(ref.name())) {
                letters.put(owner(ref.namespace(), ref.name()), stream);
            }
        }
    }

    static ObjectRef owner(String namespace, String ownedName) {
        var owner = Objects.requireNonNull(Owned.owner(namespace, ownedName));
        return new ObjectRef(owner.kind().text(), namespace, owner.name());
    }

    /**
     * In format 1 a source gets none: its tasks rely on ids whose records are trimmed, and so are
     * not saved.
     */
    Map<Owned, SavedStream> saved(Draft owner) {
        return owner.isSource() && !hasState
                ? Map.of()
                : byOwner.getOrDefault(owner.ref(), Map.of());
    }

    /** Returns the own letters of a group, if it had any. */
    Optional<SavedStream> letters(Draft owner) {
        return Optional.ofNullable(letters.get(owner.ref()));
    }

    /** Returns the streams of an owner that exists in its staged form. */
    List<Mirror> mirrors(Draft owner, ClusterObjects cluster) {
        Document staged = Documents.of(cluster.get(owner.ref()));
        return Stream.of(Owned.values())
                .filter(part -> part.isStream() && part.isRestored() && staged.owns(part))
                .map(part ->
                        new Mirror(
                                staged.owned(part),
                                cluster.get(Draft.stream(staged.owned(part))).id(),
                                saved(owner).get(part),
                                ids(part)))
                .toList();
    }

    Dedupe.@Nullable IdKind ids(Owned part) {
        return hasState && part == Owned.SEEN ? Dedupe.IdKind.TEXT : null;
    }
}
