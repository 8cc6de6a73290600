package io.hadron.operations.link;

import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.fields.FieldPath;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.RoleFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RoleSpec.ClusterRight;
import io.hadron.core.model.RoleSpec.Verb;
import io.hadron.core.text.Plural;
import io.hadron.ddl.SpecView;
import io.hadron.ddl.WorkFields;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.schema.ObjectFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the objects and settings of a source that applications would miss after a promotion. */
final class SourceDifferences {
    private static final int MAX_WARNINGS = 50;

    /** The settings that change the guarantees of a stream or group. */
    private static final List<FieldPath> SETTINGS =
            List.of(
                    StreamFields.TYPE,
                    StreamFields.IDS,
                    StreamFields.COMPACT,
                    GroupFields.ORDERING,
                    GroupFields.ON_FAILURE,
                    GroupFields.MAX_IN_FLIGHT,
                    GroupFields.DEAD_LETTER,
                    GroupFields.OPEN_TRANSACTIONS);

    private final ChosenMirrors chosen;
    private final Map<String, List<ComparedObject>> bySource;
    private final Set<String> namespaces;
    private final List<String> warnings = new ArrayList<>();

    /** The source's streams that the promotion is meant to take, and that have no mirror. */
    private final Set<String> unmirrored = new LinkedHashSet<>();

    private boolean lacksWork;

    /**
     * The differences.
     *
     * @param lacksWork whether a group, pipeline, schedule or connector may stay behind, or the
     *     copy of a pipeline or schedule is outdated. Each other difference may be intended
     */
    record Found(List<String> warnings, boolean lacksWork) {}

    private SourceDifferences(ChosenMirrors chosen) {
        this.chosen = chosen;
        this.bySource =
                chosen.streams.values().stream()
                        .collect(
                                Collectors.groupingBy(
                                        mirror -> mirror.spec().text(StreamFields.MIRROR_STREAM)));
        this.namespaces =
                bySource.keySet().stream()
                        .map(name -> QualifiedName.parse(name).namespace().value())
                        .collect(Collectors.toSet());
    }

    static Found of(ChosenMirrors chosen, LinkCalls.Survey atSource) {
        SourceDifferences found = new SourceDifferences(chosen);
        List<ComparedObject> objects = ComparedObject.all(atSource.objects());
        found.checkUnlisted(atSource);
        found.findUnmirrored(objects);
        // The list is cut, and open instances matter most.
        objects.stream()
                .sorted(Comparator.comparing(object -> !object.kind().equals("Pipeline")))
                .forEach(found::check);
        found.unmirrored.forEach(
                name -> found.warnings.add("the source's stream " + name + " has no mirror"));
        int more = found.warnings.size() - MAX_WARNINGS;
        if (more > 0) {
            found.warnings.subList(MAX_WARNINGS, found.warnings.size()).clear();
            found.warnings.add("the source differs in " + Plural.of(more, "more way"));
        }
        return new Found(found.warnings, found.lacksWork);
    }

    /** Returns the objects that the links saw last, for a source that does not answer. */
    static List<String> lastKnown(ChosenMirrors chosen) {
        List<String> known = new ArrayList<>();
        chosen.streams.forEach((name, mirror) -> {
            String left = ObjectFacts.of(mirror.info()).leftBehind();
            if (!left.isEmpty()) {
                known.add("as of the link's last look, " + name + " " + left);
            }
        });
        return known;
    }

    private void lacks(String warning) {
        lacksWork = true;
        warnings.add(warning);
    }

    private void checkUnlisted(LinkCalls.Survey survey) {
        if (!survey.allKinds()) {
            lacks(
                    "the source's pipelines, schedules, connectors and jobs are unknown: a node here is too old to list them");
        }
        hiddenNamespaces(survey.roles(), namespaces).forEach(this::lacks);
        for (String stream : survey.kafkaStreams()) {
            if (bySource.getOrDefault(stream, List.of()).stream()
                    .anyMatch(mirror -> !mirror.followsKafkaGroups())) {
                lacks(
                        "Kafka's groups read "
                                + stream
                                + " at the source, and its mirror lacks kafkaGroups: only those with a following group are copied");
            }
        }
    }

    /**
     * Returns a warning for each namespace that the link's token may not view as a whole. Kafka's
     * groups without a prefix are in the default namespace, whatever they read.
     *
     * @param roles those of the token; empty if the source enforces no rights
     */
    static List<String> hiddenNamespaces(List<String> roles, Collection<String> namespaces) {
        return Stream.concat(namespaces.stream(), Stream.of(NamespaceName.DEFAULT.value()))
                .distinct()
                .sorted()
                .filter(namespace -> isHidden(roles, namespace))
                .map(namespace ->
                        "the link's token may not view all of the source's namespace "
                                + namespace
                                + ", so more may stay behind: give it view: [\"*\"] there")
                .toList();
    }

    static boolean isHidden(List<String> roles, String namespace) {
        return !roles.isEmpty() && roles.stream().noneMatch(role -> showsAll(role, namespace));
    }

    private static boolean showsAll(String role, String namespace) {
        SpecView spec = DocumentViews.of(role).spec();
        for (SpecView rule : spec.items(RoleFields.ALLOW)) {
            String pattern = rule.text(RoleFields.NAMESPACE);
            boolean applies =
                    pattern.endsWith("*")
                            ? namespace.startsWith(pattern.substring(0, pattern.length() - 1))
                            : pattern.equals(namespace);
            if (applies
                    && Stream.of(Verb.VIEW, Verb.MANAGE)
                            .anyMatch(
                                    verb -> rule.texts(RoleFields.patterns(verb)).contains("*"))) {
                return true;
            }
        }
        return !spec.is(RoleFields.CLUSTER, ClusterRight.NONE);
    }

    private void check(ComparedObject object) {
        switch (object.kind()) {
            case "Stream" -> checkStream(object);
            case "Group" -> checkGroup(object);
            case "Pipeline" -> checkWorkflow(object, "with its open instances");
            case "Schedule" -> checkWorkflow(object, "with its due times");
            case "Connector" ->
                    checkWorkflow(
                            object,
                            object.spec().has(WorkFields.SINK)
                                    ? "with its progress and parked records"
                                    : "with its progress");
            case "Job" -> staysBehind(object, "with its tasks and results");
            default -> {
                if (!chosen.hasNamesake(object)) {
                    staysBehind(object, "with its settings: create it here too");
                }
            }
        }
    }

    private void checkWorkflow(ComparedObject original, String state) {
        ComparedObject follower = chosen.followers(original.kind()).get(original.name());
        if (follower == null) {
            if (uses(original, name -> bySource.containsKey(name) || unmirrored.contains(name))
                    || chosen.pipelines.containsKey(
                            original.qualified(
                                    original.spec()
                                            .text(WorkFields.STAGE)
                                            .replaceFirst("/.*", "")))) {
                lacks("the source's " + original.ref() + " stays behind " + state);
            } else {
                staysBehind(original, state);
            }
            return;
        }
        String followed = follower.spec().text(WorkFields.MIRROR_ID);
        if (!followed.isEmpty() && !followed.equals(Long.toString(original.info().id()))) {
            warnings.add(
                    follower.ref()
                            + " was reset or replaced at the source: link mirror --allow-data-loss follows the new one");
            return;
        }
        Set<String> fields = changedFields(original.spec(), follower.spec());
        if (!fields.isEmpty()) {
            warnings.add(
                    follower.ref()
                            + " differs from the source's document in "
                            + String.join(", ", fields)
                            + ": link mirror updates it");
            // A connector may need other addresses and workers in each region.
            lacksWork |= !original.kind().equals("Connector");
        }
    }

    static Set<String> changedFields(SpecView original, SpecView follower) {
        Map<String, Object> there = original.fields();
        Map<String, Object> here = follower.fields();
        Set<String> fields = new TreeSet<>(there.keySet());
        fields.addAll(here.keySet());
        // A follower gets its position from the source, whatever its start says.
        fields.removeIf(field ->
                field.equals(PipelineFields.MIRROR.name())
                        || field.equals(PipelineFields.START.name())
                        || Objects.equals(there.get(field), here.get(field)));
        return fields;
    }

    private static boolean uses(ComparedObject object, Predicate<String> stream) {
        return stream.test(object.stream())
                || stream.test(object.qualified(object.spec().text(WorkFields.OUTPUT)))
                || object.outputs().stream().anyMatch(stream);
    }

    private void staysBehind(ComparedObject object, String how) {
        String namespace = object.namespace();
        boolean usesMirror = uses(object, bySource::containsKey);
        // With links both ways, the source's object may be the copy of one here.
        boolean isHere =
                chosen.hasNamesake(object)
                        && (object.document().isMirror()
                                || chosen.promotedBefore.contains(object.stream()));
        if (usesMirror || (chosen.isWholeLink() && namespaces.contains(namespace) && !isHere)) {
            warnings.add("the source's " + object.ref() + " stays behind " + how);
        }
    }

    private void checkStream(ComparedObject stream) {
        for (ComparedObject mirror : bySource.getOrDefault(stream.name(), List.of())) {
            compare(stream, mirror);
            ShorterLimits.of(stream.spec(), mirror.spec())
                    .forEach(text -> warnings.add(mirror.ref() + ": " + text));
            if (stream.document().isMirror()) {
                warnings.add(
                        "the source of "
                                + mirror.name()
                                + " is a mirror too, and its own lag is not checked");
            }
        }
    }

    private void checkGroup(ComparedObject group) {
        String name = group.info().ref().name();
        if (unmirrored.contains(group.stream())) {
            lacks("the source's " + group.ref() + " stays behind with its stream");
        }
        for (ComparedObject mirror : bySource.getOrDefault(group.stream(), List.of())) {
            ComparedObject follower = chosen.groups.get(mirror.namespace() + "/" + name);
            if (follower == null) {
                lacks(
                        "the progress of the source's group "
                                + name
                                + " on "
                                + group.stream()
                                + " is not copied: no group follows it");
            } else {
                compare(group, follower);
            }
        }
    }

    private void compare(ComparedObject original, ComparedObject copy) {
        for (FieldPath setting : SETTINGS) {
            String here = copy.spec().text(setting);
            String there = original.spec().text(setting);
            if (!here.equals(there)) {
                warnings.add(
                        "%s: %s is %s here, but %s at the source"
                                .formatted(
                                        copy.ref(),
                                        String.join(".", setting.path()),
                                        here.isEmpty() ? "unset" : here,
                                        there.isEmpty() ? "unset" : there));
            }
        }
    }

    private void findUnmirrored(List<ComparedObject> objects) {

        for (ComparedObject object : objects) {
            if (object.kind().equals("Stream")
                    && namespaces.contains(object.namespace())
                    && chosen.wouldTake(object.name())
                    && !Owned.isOwned(object.info().ref().name())
                    && !object.document().isMirror()
                    && !bySource.containsKey(object.name())
                    && !chosen.promotedBefore.contains(object.name())) {
                unmirrored.add(object.name());
            }
        }
    }
}
