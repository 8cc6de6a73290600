package io.hadron.operations.backup.restore;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.CredentialCopies;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Attachment;
import io.hadron.operations.backup.format.AttachmentReader;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.inspect.NameList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The users and tokens that a restore revives. It replaces and removes none. */
final class SavedAccess {
    private static final int CALLS_AT_ONCE = 16;

    private final SavedPoint point;
    private final List<Attachment> wanted;
    private final List<String> revived = new ArrayList<>();

    SavedAccess(SavedPoint point, RestoreOptions options) {
        List<Attachment> saved = point.contents().attached(Attachment.Kind.ACCESS);
        boolean asked = Boolean.TRUE.equals(options.access());
        boolean hasIssuers =
                options.streams().isEmpty()
                        && point.contents().documents().stream()
                                .anyMatch(document -> document.ref().kind().equals("Issuer"));
        if (asked && saved.isEmpty() && !hasIssuers) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "point "
                            + point.manifest().point()
                            + " has no users and tokens, since its run lacked --with-access",
                    "leave the flag out, or choose another point with --at");
        }
        this.point = point;
        this.wanted = asked ? saved : List.of();
    }

    /**
     * Refuses to let callers in unasked: the point cannot know who was shut out after it. Roles
     * alone admit nobody.
     */
    void checkChoice(RestoreOptions options, List<Draft> drafts) {
        if (options.access() != null || !options.streams().isEmpty()) {
            return;
        }
        List<String> parts = new ArrayList<>();
        if (!point.contents().attached(Attachment.Kind.ACCESS).isEmpty()) {
            parts.add("users and tokens");
        }
        drafts.stream()
                .filter(draft -> draft.is("Issuer"))
                .forEach(issuer -> parts.add(issuer.ref().toString()));
        if (!parts.isEmpty()) {
            throw OperationFailure.usage(
                    "the point has "
                            + NameList.of(parts)
                            + ", which would admit callers again whose access was withdrawn after "
                            + point.manifest().time(),
                    "add --without-access and create them anew, or add --with-access and withdraw that access again");
        }
    }

    List<Attachment> attachments() {
        return wanted;
    }

    /** Refuses pages that could not be installed. */
    void check(Call call, AttachmentReader pages) {
        try {
            installs(call, pages).forEach(_ -> {});
        } catch (IllegalArgumentException e) {
            throw BadFile.damaged(point.manifest().packs().getLast().file(), e.getMessage());
        }
    }

    private Stream<Supplier<CredentialCopies.Installed>> installs(
            Call call, AttachmentReader pages) {
        return wanted.stream()
                .flatMap(saved ->
                        IntStream.range(0, (int) saved.chunks())
                                .mapToObj(index -> pages.read(saved, index)))
                .flatMap(
                        page -> ClientTools.of(call.admin()).credentials().installs(page).stream());
    }

    void install(Call call, AttachmentReader pages, Consumer<String> warn) {
        try {
            installs(call, pages)
                    .gather(Gatherers.mapConcurrent(CALLS_AT_ONCE, Supplier::get))
                    .forEachOrdered(outcome -> {
                        String name = (outcome.user() ? "User/" : "Token/") + outcome.name();
                        if (outcome.leftOut().isEmpty()) {
                            revived.add(name);
                        } else {
                            warn.accept(name + " is not revived: " + outcome.leftOut());
                        }
                    });
        } finally {
            if (!revived.isEmpty()) {
                warn.accept(
                        "the secrets of "
                                + NameList.of(revived)
                                + " are valid again, even if they were withdrawn after the point. Check them with hadron token list and hadron user list");
            }
        }
    }

    List<String> revived() {
        return revived;
    }
}
