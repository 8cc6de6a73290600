package io.hadron.operations.link;

import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.OwnLetters;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.schema.ObjectFacts;
import io.hadron.operations.work.Documents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The mirrors of one promotion and their following objects, by their full names. */
final class ChosenMirrors {
    /** The kinds of local objects that a choice needs. */
    static final String KINDS = "Stream,Group,Pipeline,Schedule,Connector,Account,Plugin";

    final SortedMap<String, ComparedObject> streams = new TreeMap<>();
    final SortedMap<String, ComparedObject> groups = new TreeMap<>();
    final SortedMap<String, ComparedObject> pipelines = new TreeMap<>();
    final SortedMap<String, ComparedObject> schedules = new TreeMap<>();
    final SortedMap<String, ComparedObject> connectors = new TreeMap<>();
    final FollowingConnectors work = new FollowingConnectors();
    final Set<String> promotedBefore = new HashSet<>();
    private final List<String> letters = new ArrayList<>();
    private final Set<String> staying = new HashSet<>();
    private final Set<String> existing = new HashSet<>();
    private final Set<String> topics = new HashSet<>();
    private final Set<String> promotedTopics = new HashSet<>();
    private final Promotion.Order order;
    private final MirrorChoice choice;

    ChosenMirrors(Promotion.Order order, List<ObjectInfo> objects) {
        this(order, objects, false);
    }

    /**
     * Chooses among all objects. Refuses a choice that cannot be promoted.
     *
     * @param kafka whether the link leads to Kafka
     */
    ChosenMirrors(Promotion.Order order, List<ObjectInfo> objects, boolean kafka) {
        this.order = order;
        this.choice = new MirrorChoice(order, kafka);
        for (ObjectInfo info : objects) {
            ObjectFacts facts = ObjectFacts.of(info);
            if (order.link().equals(facts.promotedFrom())) {
                promotedBefore.add(MirrorDocuments.name(info.ref()));
                promotedTopics.add(facts.promotedTopic());
                choice.notePromoted(MirrorDocuments.name(info.ref()), facts.promotedTopic());
            }
        }

        for (ComparedObject object : ComparedObject.all(objects)) {
            existing.add(object.ref());
            if (object.spec().text(StreamFields.MIRROR_LINK).equals(order.link())) {
                topics.add(object.topic());
            }
            if (object.spec().is(GroupFields.MIRROR, true)
                    || (object.document().isMirror() && object.kind().equals("Connector"))) {
                followers(object.kind()).put(object.name(), object);
            } else if (object.spec().text(StreamFields.MIRROR_LINK).equals(order.link())
                    && choice.takes(object.name(), object.topic())) {
                streams.put(object.name(), object);
            } else if (object.document().isMirror()) {
                staying.add(object.name());
            }
        }
        requireMirrors();
        pipelines
                .values()
                .forEach(pipeline ->
                        pipeline.outputs().forEach(output -> checkTogether(pipeline, output)));
        pipelines.values().forEach(this::checkCallees);
        for (var followers : List.of(groups, pipelines, schedules)) {
            followers.values().removeIf(follower -> !streams.containsKey(follower.stream()));
        }
        groups.values().forEach(this::checkLetters);
        chooseConnectors(objects);
    }

    private void chooseConnectors(List<ObjectInfo> objects) {
        Map<String, String> inputs = new HashMap<>();
        pipelines.forEach((name, pipeline) -> inputs.put(name, pipeline.stream()));
        for (ObjectInfo object : objects) {
            String name = MirrorDocuments.name(object.ref());
            if (object.ref().kind().equals("Connector")
                    && connectors.containsKey(name)
                    && !work.choose(Documents.of(object), streams.keySet(), inputs)) {
                connectors.remove(name);
            }
        }
    }

    /** Finds the mirrors with the own letters of the groups, which the cluster promotes too. */
    void findLetters(Admin admin) {
        for (ComparedObject group : groups.values()) {
            admin.get("Stream", group.namespace(), OwnLetters.nameFor(group.info().ref().name()))
                    .forEach(stream -> letters.add(MirrorDocuments.name(stream.ref())));
        }
    }

    /** Returns the names of the mirrors, and then those of their groups and connectors. */
    List<String> allMirrors() {
        return Stream.concat(
                        Stream.concat(streams.keySet().stream(), letters.stream()), work.mirrors())
                .toList();
    }

    SortedMap<String, ComparedObject> followers(String kind) {
        return switch (kind) {
            case "Pipeline" -> pipelines;
            case "Schedule" -> schedules;
            case "Connector" -> connectors;
            default -> groups;
        };
    }

    /** Returns true if this cluster has an object of that kind and name. */
    boolean hasNamesake(ComparedObject object) {
        return existing.contains(object.ref());
    }

    /** Refuses to promote only one of a pipeline's input and its mirrored output. */
    void checkTogether(ComparedObject pipeline, String output) {
        String input = pipeline.stream();
        boolean promoted = streams.containsKey(input);
        if (promoted ? staying.contains(output) : streams.containsKey(output)) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    pipeline.ref() + " would be separated from its output " + output,
                    "promote " + (promoted ? output : input) + " too");
        }
    }

    /** The cluster checks this too, but not in a dry run. */
    private void checkCallees(ComparedObject caller) {
        boolean promoted = streams.containsKey(caller.stream());
        for (String name : caller.document().callees()) {
            ComparedObject callee = pipelines.get(caller.qualified(name));
            if (callee != null && streams.containsKey(callee.stream()) != promoted) {
                throw new OperationFailure(
                        FailureKind.CONFLICT,
                        caller.ref()
                                + " would be separated from "
                                + callee.ref()
                                + ", which it calls",
                        "promote " + (promoted ? callee : caller).stream() + " too");
            }
        }
    }

    /** Returns the chosen mirrors of a link from Kafka. */
    Map<String, List<ComparedObject>> byTopic() {
        return streams.values().stream().collect(Collectors.groupingBy(ComparedObject::topic));
    }

    /** Returns true if any mirror of the link copies the topic, or did so until its promotion. */
    boolean hasCopyOf(String topic) {
        return topics.contains(topic) || wasPromoted(topic);
    }

    boolean wasPromoted(String topic) {
        return promotedTopics.contains(topic);
    }

    String link() {
        return order.link();
    }

    boolean isWholeLink() {
        return choice.isAll();
    }

    /** Returns true if a pattern would take a mirror of this topic or stream of the source. */
    boolean wouldTake(String source) {
        return choice.wouldTake(source);
    }

    private void requireMirrors() {
        if (!choice.unmatched().isEmpty()) {
            throw noMirror(" " + choice.unmatched().getFirst());
        }
        if (streams.isEmpty() && promotedBefore.isEmpty()) {
            throw noMirror("");
        }
    }

    private OperationFailure noMirror(String name) {
        return new OperationFailure(
                FailureKind.NOT_FOUND,
                "the link " + order.link() + " has no mirror" + name,
                "list its mirrors with: hadron link status " + order.link());
    }

    /** The cluster checks this too, but not in a dry run. */
    private void checkLetters(ComparedObject group) {
        String target = group.qualified(group.document().deadLetter());
        if (staying.contains(target)) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "the group "
                            + group.name()
                            + " would write its dead letters into the mirror "
                            + target,
                    "promote " + target + " too");
        }
    }
}
