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
import java.util.Objects;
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
        if (saved.isEmpty() && Boolean.TRUE.equals(options.access())) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "point "
                            + point.manifest().point()
                            + " has no users and tokens, since its run lacked --with-access",
                    "leave the flag out, or choose another point with --at");
        }
        this.point = point;
        this.wanted =
                Objects.requireNonNullElse(options.access(), options.streams().isEmpty())
                        ? saved
                        : List.of();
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
