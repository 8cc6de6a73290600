package io.hadron.operations.finding;

import io.hadron.client.admin.GroupInfo;
import io.hadron.client.internal.admin.SurveyedGroups;
import io.hadron.core.model.Names;
import io.hadron.core.text.Plural;
import io.hadron.operations.deadletter.DeadLetterQueue;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.finding.Finding.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The rules for groups and dead letters. A pause is intended, and no finding. */
final class FlowFindings {
    private static final Duration BLOCKED = Duration.ofSeconds(10);

    private FlowFindings() {}

    static List<Finding> ofGroups(SurveyedGroups survey, Instant now) {
        List<GroupInfo> groups = survey.groups();
        List<Finding> found = new ArrayList<>();
        groups.stream()
                .filter(group -> !LetterOwner.isMemory(group, groups))
                .forEach(
                        group -> add(found, group, key -> survey.isStuck(key, now.minus(BLOCKED))));
        return found;
    }

    private static void add(
            List<Finding> found, GroupInfo group, Predicate<GroupInfo.BlockedKey> stuck) {
        String name = group.namespace() + "/" + group.name();
        String object = "Group/" + name;
        String describe = "hadron group describe " + name;
        if (!group.isComplete()) {
            GroupInfo.Unanswered first = group.unanswered().getFirst();
            found.add(
                    Finding.unchecked(
                            object,
                            "Partition " + first.partition() + " of the group " + name,
                            first.message()));
        }
        group.partitions().stream()
                .map(GroupInfo.Partition::deadLetterProblem)
                .filter(problem -> !problem.isEmpty())
                .findFirst()
                .ifPresent(problem ->
                        found.add(
                                Kind.CANNOT_WRITE
                                        .at(
                                                object,
                                                "The group "
                                                        + name
                                                        + " cannot write its dead letters: "
                                                        + problem)
                                        .advise(
                                                group.deadLetter().isEmpty()
                                                        ? "Remove that cause; the letters wait."
                                                        : "Check the stream "
                                                                + group.deadLetter()
                                                                + "; the letters wait for it.",
                                                describe)));
        if (group.paused() || group.mirror()) {
            return;
        }
        addRejected(found, group, name);
        if (group.lag() > 0
                && group.partitions().stream().allMatch(part -> part.members().isEmpty())) {
            found.add(
                    Kind.LAG_WITHOUT_MEMBERS
                            .at(
                                    object,
                                    "The group "
                                            + name
                                            + " is "
                                            + Plural.of(group.lag(), "message")
                                            + " behind, and has no members.")
                            .advise("Start a consumer, or pause or delete the group.", describe)
                            .withCount(group.lag()));
        }
        for (GroupInfo.Partition part : group.partitions()) {
            part.heldBack().keys().stream()
                    .filter(stuck)
                    .findFirst()
                    .ifPresent(key -> found.add(blocked(group, part.index(), key)));
        }
    }

    private static void addRejected(List<Finding> found, GroupInfo group, String name) {
        // The group may have had a dead-letter stream earlier, or its first letter may be under
        // way.
        long skipped =
                group.partitions().stream()
                        .mapToLong(part ->
                                Math.max(
                                        0,
                                        part.totals().rejected()
                                                - part.totals().deadLettered()
                                                - part.counts().deadLettering()))
                        .sum();
        if (skipped > 0 && group.deadLetter().isEmpty()) {
            found.add(
                    Kind.SKIPPED_RECORDS
                            .at(
                                    "Group/" + name,
                                    "The group %s has skipped %s, and has kept no dead letter."
                                            .formatted(
                                                    name, Plural.of(skipped, "rejected message")))
                            .advise(
                                    "Without deadLetter: none, it keeps future ones from feature level 20 on. Only a seek delivers the skipped messages again.",
                                    "hadron group describe " + name)
                            .withCount(skipped));
        }
    }

    private static Finding blocked(GroupInfo group, int partition, GroupInfo.BlockedKey key) {
        String name = group.namespace() + "/" + group.name();
        return Kind.BLOCKED_KEY
                .at(
                        "Group/" + name,
                        "In the group "
                                + name
                                + ", message "
                                + partition
                                + "/"
                                + key.offset()
                                + " holds up "
                                + Plural.of(key.behind(), "message")
                                + (key.key().isEmpty()
                                        ? " of its key."
                                        : " of the key " + Names.quoted(key.key()) + "."))
                .advise(
                        "Make the consumer finish or reject that message.",
                        "hadron group describe " + name)
                .withCount(key.behind())
                .with(
                        FindingClue.ofBlocker(
                                key.key(),
                                group.namespace() + "/" + group.stream(),
                                partition,
                                key.offset()));
    }

    /** Takes the rows of {@code dlq list}. A group's totals may refute an upper bound. */
    static List<Finding> ofLetters(List<DeadLetterQueue> rows, List<GroupInfo> groups) {
        Set<String> withoutLetters =
                groups.stream()
                        .filter(group ->
                                group.isComplete()
                                        && group.partitions().stream()
                                                .allMatch(
                                                        part -> part.totals().deadLettered() == 0))
                        .map(group -> "Group/" + group.namespace() + "/" + group.name())
                        .collect(Collectors.toSet());
        List<Finding> found = new ArrayList<>();
        for (DeadLetterQueue row : rows) {
            boolean pipeline = row.pipeline() != null;
            String kind = pipeline ? "pipeline" : "group";
            String name = row.namespace() + "/" + row.owner();
            String object = (pipeline ? "Pipeline/" : "Group/") + name;
            String stream = row.stream();
            long count = row.toRedrive();
            if (count > 0 && !(row.upperBound() && withoutLetters.contains(object))) {
                found.add(
                        Kind.DEAD_LETTERS
                                .at(
                                        object,
                                        "The "
                                                + kind
                                                + " "
                                                + name
                                                + " has "
                                                + (row.upperBound() ? "up to " : "")
                                                + Plural.of(count, "new dead letter")
                                                + ".")
                                .advise(
                                        "Read the reasons, remove their cause, then redrive or purge.",
                                        "hadron dlq show " + (pipeline ? object : name))
                                .withCount(count)
                                .with(FindingClue.ofStream(stream)));
            }
        }
        return found;
    }
}
