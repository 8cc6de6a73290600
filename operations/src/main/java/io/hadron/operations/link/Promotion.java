package io.hadron.operations.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.admin.PromoteCalls;
import io.hadron.core.model.QualifiedName;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.schema.ObjectJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code hadron link promote}: compares mirrors with their source, promotes them, and compares
 * again.
 */
public final class Promotion {
    /**
     * The arguments.
     *
     * @param streams as {@code namespace/name}; empty = all mirrors of the link
     */
    public record Order(String link, List<String> streams, boolean acceptLoss, boolean dryRun) {}

    private final Call call;
    private final Order order;
    private final SortedMap<String, ObjectNode> mirrors = new TreeMap<>();
    private final Set<String> promotedBefore = new TreeSet<>();

    /** The stream of each following group. */
    private final SortedMap<String, String> following = new TreeMap<>();

    private final Map<String, List<GroupInfo>> groupsIn = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private PromotionRisks risks = new PromotionRisks(List.of());

    private Promotion(Call call, Order order) {
        this.call = call;
        this.order = order;
    }

    /**
     * Promotes all chosen mirrors, or none.
     *
     * @param confirm gets the answer of a dry run if something may be lost, and throws to prevent
     *     that
     */
    public static Report<ObjectNode> run(Call call, Order order, Consumer<ObjectNode> confirm) {
        Mirroring.requireLink(call, order.link());
        return new Promotion(call, order).run(confirm);
    }

    private Report<ObjectNode> run(Consumer<ObjectNode> confirm) {
        select();
        if (mirrors.isEmpty()) {
            return Report.of(
                    json(true),
                    List.of(
                            "The mirrors were promoted earlier; hadron cluster audit shows their ends."));
        }
        call.say("Comparing the mirrors with " + order.link() + ".");
        risks =
                new PromotionRisks(
                        LinkCalls.of(call.admin())
                                .status(
                                        order.link(),
                                        List.copyOf(mirrors.keySet()),
                                        LinkCalls.Probe.SOURCE_AND_PROGRESS));
        warnOfUnfollowedGroups();
        askSourceAgain();
        boolean safe = isSafe();
        if (!safe && !order.acceptLoss()) {
            return Report.of(json(false))
                    .withFailure(
                            new OperationFailure(
                                    FailureKind.CONFLICT,
                                    "nothing was promoted: records or progress may be missing",
                                    advice()));
        }
        if (order.dryRun()) {
            return Report.of(json(false));
        }
        if (!safe) {
            confirm.accept(json(false));
        }
        promote(!safe);
        askSourceAgain();
        Report<ObjectNode> report = Report.of(json(true));
        return isSafe() || order.acceptLoss()
                ? report
                : report.withFailure(
                        OperationFailure.failed(
                                "the mirrors are promoted, but their source has grown meanwhile, or did not answer again",
                                "stop its producers, and save the listed offsets there with hadron peek"));
    }

    private void select() {
        List<ObjectInfo> objects = call.admin().get("Stream,Group", "", "");
        objects.stream()
                .filter(info ->
                        order.link().equals(Json.text(ObjectJson.facts(info), "promotedFrom")))
                .forEach(info -> promotedBefore.add(MirrorDocuments.name(info.ref())));
        for (ObjectNode object : ObjectJson.all(objects).toList()) {
            String prefix = object.path("namespace").asText() + "/";
            String name = prefix + object.path("name").asText();
            JsonNode mirror = object.at("/spec/mirror");
            if (mirror.asBoolean()) {
                following.put(name, prefix + object.at("/spec/stream").asText());
            } else if (mirror.path("link").asText().equals(order.link())) {
                mirrors.put(name, object);
            }
        }
        for (String name : order.streams()) {
            if (!mirrors.containsKey(name) && !promotedBefore.contains(name)) {
                throw noMirror(" " + name);
            }
        }
        if (mirrors.isEmpty() && promotedBefore.isEmpty()) {
            throw noMirror("");
        }
        if (!order.streams().isEmpty()) {
            mirrors.keySet().retainAll(new HashSet<>(order.streams()));
        }
        following.values().retainAll(mirrors.keySet());
    }

    private OperationFailure noMirror(String name) {
        return new OperationFailure(
                FailureKind.NOT_FOUND,
                "the link " + order.link() + " has no mirror" + name,
                "list its mirrors with: hadron link status " + order.link());
    }

    /** Such a group may be left out on purpose, so it does not prevent the promotion. */
    private void warnOfUnfollowedGroups() {
        if (risks.reachableSources().isEmpty()) {
            return;
        }
        Map<String, ObjectNode> bySource = new HashMap<>();
        mirrors.values()
                .forEach(mirror -> bySource.put(mirror.at("/spec/mirror/stream").asText(), mirror));
        try {
            List<ObjectInfo> groups =
                    LinkCalls.of(call.admin()).source(order.link()).stream()
                            .filter(info -> info.ref().kind().equals("Group"))
                            .toList();
            for (ObjectNode group : ObjectJson.all(groups).toList()) {
                String name = group.path("name").asText();
                String stream =
                        group.path("namespace").asText() + "/" + group.at("/spec/stream").asText();
                ObjectNode mirror = bySource.get(stream);
                if (mirror != null
                        && !following.containsKey(mirror.path("namespace").asText() + "/" + name)) {
                    warn(
                            "The progress of the source's group "
                                    + name
                                    + " on "
                                    + stream
                                    + " is not copied: no group follows it.");
                }
            }
        } catch (HadronException e) {
            warn("The source's groups are unknown: " + e.getMessage());
        }
    }

    private void warn(String text) {
        warnings.add(text);
        call.say(text);
    }

    private void askSourceAgain() {
        try {
            risks.update(
                    LinkCalls.of(call.admin()).sourceEnds(order.link(), risks.reachableSources()));
        } catch (HadronException e) {
            warn("The source's ends are unknown: " + e.getMessage());
            risks.update(Map.of());
        }
    }

    private String advice() {
        return risks.reachableSources().isEmpty()
                ? "mend the listed problems; if the source is gone, add --accept-loss"
                : "stop the source's producers and consumers, mend the listed problems, then: hadron wait Stream/"
                        + firstUnsafe()
                        + " --for caught-up";
    }

    private boolean isSafe() {
        return firstUnsafe() == null;
    }

    private @Nullable String firstUnsafe() {
        return mirrors.keySet().stream()
                .filter(name -> !risks.isSafe(name))
                .findFirst()
                .orElse(null);
    }

    private void promote(boolean forced) {
        call.say("Promoting.");
        List<PromoteCalls.Checked> checked = new ArrayList<>();
        mirrors.forEach((name, mirror) ->
                checked.add(
                        new PromoteCalls.Checked(
                                mirror.path("id").asLong(),
                                mirror.path("revision").asLong(),
                                risks.ends(name))));
        PromoteCalls.of(call.admin()).promote(checked, forced);
    }

    private ObjectNode json(boolean promoted) {
        ObjectNode json =
                Json.object()
                        .put("link", order.link())
                        .put("promoted", promoted)
                        .put("mayLose", mirrors.isEmpty() ? null : Boolean.valueOf(!isSafe()));
        mirrors.keySet().forEach(json.putArray("streams")::add);
        json.putArray("partitions").addAll(risks.partitions());
        ArrayNode groups = json.putArray("groups");
        following.forEach((group, stream) ->
                groups.add(
                        group(group, stream)
                                .put(
                                        "mayRepeat",
                                        risks.isSafe(stream)
                                                ? Long.valueOf(0)
                                                : unfinished(QualifiedName.parse(group)))));
        mirrors.forEach((stream, mirror) -> {
            if (mirror.at("/spec/mirror/kafkaGroups").asBoolean() && !risks.isSafe(stream)) {
                groups.add(group("kafka:*", stream).putNull("mayRepeat"));
            }
        });
        warnings.forEach(json.putArray("warnings")::add);
        return json;
    }

    private ObjectNode group(String name, String stream) {
        return Json.object()
                .put("group", name)
                .put("stream", stream)
                .put("fresh", risks.isSafe(stream));
    }

    /**
     * The source may have finished each message that is unfinished here. Returns null if their
     * number is unknown.
     */
    private @Nullable Long unfinished(QualifiedName group) {
        return groupsIn.computeIfAbsent(group.namespace().value(), this::groups).stream()
                .filter(info -> info.name().equals(group.name().value()) && info.isComplete())
                .findFirst()
                .map(GroupInfo::lag)
                .orElse(null);
    }

    private List<GroupInfo> groups(String namespace) {
        try {
            return call.admin().groups(namespace);
        } catch (HadronException e) {
            warn("The progress of the groups in " + namespace + " is unknown: " + e.getMessage());
            return List.of();
        }
    }
}
