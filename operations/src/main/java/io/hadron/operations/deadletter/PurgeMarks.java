package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.RedriveMarks;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Tells which letters of an owner are purged, and stay in a shared stream only because an earlier
 * record is needed. The marks are the heads of a group without members, so backups and mirrors have
 * them.
 *
 * @param heads by partition, the offset below which the owner's letters are purged
 */
record PurgeMarks(Map<Integer, Long> heads) {
    static final PurgeMarks NONE = new PurgeMarks(Map.of());

    /** Fails unless all marks are known, since a redrive would send purged letters. */
    static PurgeMarks ask(Call call, LetterOwner owner) {
        if (owner.hasOwnLetters()
                || call.admin().get("Group", owner.namespace(), name(owner)).isEmpty()) {
            return NONE;
        }
        try {
            return of(owner, whole(owner, call.admin().group(fullName(owner))));
        } catch (HadronException.NotFound _) {
            return NONE;
        }
    }

    /** Takes the marks from a list of groups, as far as it has them. */
    static PurgeMarks among(List<GroupInfo> groups, LetterOwner owner) {
        return groups.stream()
                .filter(group -> group.namespace().equals(owner.namespace()))
                .filter(group -> group.name().equals(name(owner)))
                .findFirst()
                .map(group -> of(owner, group))
                .orElse(NONE);
    }

    private static PurgeMarks of(LetterOwner owner, GroupInfo group) {
        return group.stream().equals(owner.deadLetter())
                ? new PurgeMarks(
                        group.partitions().stream()
                                .collect(
                                        Collectors.toMap(
                                                GroupInfo.Partition::index,
                                                part -> part.offsets().head())))
                : NONE;
    }

    boolean cover(Letter letter) {
        return letter.offset() < heads.getOrDefault(letter.partition(), 0L);
    }

    /**
     * Raises the marks of some partitions. Those on an earlier stream of the owner are replaced.
     */
    static void raise(Call call, LetterOwner owner, Map<Integer, Long> wanted) {
        String document =
                "{kind: Group, metadata: {namespace: '%s', name: '%s'}, spec: {stream: '%s'}}"
                        .formatted(owner.namespace(), name(owner), owner.deadLetter());
        if (ask(call, owner).heads.isEmpty()) {
            call.admin()
                    .apply(
                            ChangeSet.generated(document)
                                    .withAllowDataLoss(List.of("Group/" + fullName(owner))));
        }
        // Another purge may have gone further meanwhile.
        PurgeMarks now = ask(call, owner);
        wanted.forEach((partition, offset) -> {
            if (offset > now.heads.getOrDefault(partition, 0L)) {
                call.admin().seek(fullName(owner), StartAt.offset(offset), partition);
            }
        });
    }

    private static GroupInfo whole(LetterOwner owner, GroupInfo marks) {
        if (marks.isComplete()) {
            return marks;
        }
        throw new OperationFailure(
                FailureKind.UNAVAILABLE,
                "the purged letters of "
                        + owner.fullName()
                        + " are unknown: "
                        + marks.unanswered().getFirst().message(),
                "check hadron cluster status, and repeat the command");
    }

    private static String name(LetterOwner owner) {
        return RedriveMarks.ofPurges(owner.pipeline(), owner.name());
    }

    private static String fullName(LetterOwner owner) {
        return owner.namespace() + "/" + name(owner);
    }
}
