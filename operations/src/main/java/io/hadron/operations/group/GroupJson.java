package io.hadron.operations.group;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.client.admin.Explanation;
import io.hadron.client.admin.GroupInfo;
import io.hadron.operations.Json;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Consumer groups as JSON with stable field names. */
public final class GroupJson {

    /** Finds the last match: the text may begin with a key, which can imitate the rest. */
    private static final Pattern AWAITED = Pattern.compile("(?s)^.* for offset ([0-9]{1,18})");

    private static final Pattern TRANSACTION = Pattern.compile("transaction ([0-9]+-[0-9a-f]+)");

    private GroupJson() {}

    /** Returns the fields shown in lists of groups, without the partitions. */
    static ObjectNode brief(GroupInfo group) {
        ObjectNode node =
                Json.object()
                        .put("namespace", group.namespace())
                        .put("name", group.name())
                        .put("stream", group.stream())
                        .put("paused", group.paused())
                        .put("mirror", group.mirror())
                        .put("deadLetter", group.deadLetter())
                        .put("partitions", group.partitionCount());
        return figures(node, group);
    }

    /** Adds sums over the partitions that answered; null = no partition answered. */
    private static ObjectNode figures(ObjectNode node, GroupInfo group) {
        sum(node, group, "members", GroupJson::members);
        sum(node, group, "outstanding", g -> sum(g, p -> p.counts().outstanding()));
        sum(node, group, "inFlight", g -> sum(g, p -> p.counts().inFlight()));
        sum(node, group, "waiting", g -> sum(g, p -> p.counts().waiting()));
        sum(node, group, "deadLettering", g -> sum(g, p -> p.counts().deadLettering()));
        sum(node, group, "undecided", g -> sum(g, p -> p.counts().undecided()));
        sum(node, group, "locked", g -> sum(g, p -> p.counts().locked()));
        sum(node, group, "delayed", g -> sum(g, p -> p.heldBack().delayed()));
        sum(node, group, "behindKey", g -> sum(g, p -> p.heldBack().behindKey()));
        sum(node, group, "lag", GroupInfo::lag);
        sum(node, group, "lagMs", GroupInfo::lagMs);
        node.put("complete", group.isComplete());
        ArrayNode missing = node.putArray("unanswered");
        group.unanswered()
                .forEach(none ->
                        missing.addObject()
                                .put("partition", none.partition())
                                .put("node", none.node())
                                .put("code", none.code().name())
                                .put("message", none.message()));
        return node;
    }

    private static void sum(
            ObjectNode node, GroupInfo group, String field, ToLongFunction<GroupInfo> sum) {
        if (group.partitions().isEmpty()) {
            node.putNull(field);
        } else {
            node.put(field, sum.applyAsLong(group));
        }
    }

    /** Returns all fields of a group. */
    public static ObjectNode of(GroupInfo group) {
        ObjectNode node =
                Json.object()
                        .put("namespace", group.namespace())
                        .put("name", group.name())
                        .put("stream", group.stream())
                        .put("id", group.id())
                        .put("paused", group.paused())
                        .put("mirror", group.mirror())
                        .put("deadLetter", group.deadLetter());
        figures(node, group);
        ArrayNode partitions = node.putArray("partitions");
        group.partitions().forEach(partition -> partitions.add(partition(partition)));
        return node;
    }

    private static ObjectNode partition(GroupInfo.Partition partition) {
        ObjectNode node =
                Json.object()
                        .put("partition", partition.index())
                        .put("head", partition.offsets().head())
                        .put("committedEnd", partition.offsets().committedEnd())
                        .put("lowMark", partition.offsets().lowMark())
                        .put("oldestOutstanding", partition.offsets().oldestOutstanding())
                        .put("outstanding", partition.counts().outstanding())
                        .put("inFlight", partition.counts().inFlight())
                        .put("waiting", partition.counts().waiting())
                        .put("deadLettering", partition.counts().deadLettering())
                        .put("undecided", partition.counts().undecided())
                        .put("locked", partition.counts().locked())
                        .put("delayed", partition.heldBack().delayed())
                        .put("behindKey", partition.heldBack().behindKey())
                        .put("deadLetterProblem", partition.deadLetterProblem())
                        .put("lag", partition.lag())
                        .put("lagMs", partition.lagMs())
                        .put("acked", partition.totals().acked())
                        .put("redelivered", partition.totals().redelivered())
                        .put("deadLettered", partition.totals().deadLettered())
                        .put("rejected", partition.totals().rejected())
                        .put("skipped", partition.totals().skipped())
                        .put("epoch", partition.epoch())
                        .put("term", partition.term());
        partition.counts().transactions().forEach(node.putArray("transactions")::add);
        ArrayNode keys = node.putArray("blockedKeys");
        for (GroupInfo.BlockedKey key : partition.heldBack().keys()) {
            keys.addObject()
                    .put("key", key.key())
                    .put("offset", key.offset())
                    .put("behind", key.behind())
                    .put("since", key.since().toString())
                    .put("state", key.state());
        }
        ArrayNode members = node.putArray("members");
        for (GroupInfo.Member member : partition.members()) {
            members.addObject()
                    .put("name", member.name())
                    .put("address", member.address())
                    .put("inFlight", member.inFlight())
                    .put("credit", member.credit());
        }
        return node;
    }

    /** Counts each member once, although it has a channel on every partition. */
    private static long members(GroupInfo group) {
        return group.partitions().stream()
                .flatMap(partition -> partition.members().stream())
                .map(member -> member.name() + "@" + member.address())
                .distinct()
                .count();
    }

    private static long sum(GroupInfo group, ToLongFunction<GroupInfo.Partition> field) {
        return group.partitions().stream().mapToLong(field).sum();
    }

    /** Returns the message or the transaction that an explained message waits for, if any. */
    static ObjectNode obstacle(Explanation explanation) {
        boolean behindKey = explanation.reason().equals("BEHIND_KEY");
        Matcher found = (behindKey ? AWAITED : TRANSACTION).matcher(explanation.text());
        if (!found.find()) {
            return Json.object();
        }
        return behindKey
                ? Json.object().put("blockedBy", Long.parseLong(found.group(1)))
                : Json.object().put("transaction", found.group(1));
    }

    static ObjectNode delayed(DelayedMessage message) {
        return Json.object()
                .put("partition", message.partition())
                .put("offset", message.offset())
                .put("due", message.due().toString())
                .put(
                        "dueInMs",
                        Math.max(0, message.due().toEpochMilli() - System.currentTimeMillis()));
    }
}
