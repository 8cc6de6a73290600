package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.KafkaFacts;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.fields.NamespaceFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.text.Plural;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.SpecView;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.schema.ObjectFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Derives the documents of mirrors from the topics of a Kafka, and collects all that does not carry
 * over. A mirror that exists keeps its settings.
 */
final class KafkaDocuments {
    private final Mirroring.Order order;
    private final LinkCalls calls;
    private final KafkaTopics source;
    private final Map<ObjectRef, ComparedObject> local = new HashMap<>();
    private final Map<String, ComparedObject> mirrorOf = new HashMap<>();
    private final Map<ObjectRef, DocumentView> documents = new LinkedHashMap<>();
    private final Map<String, Integer> partitionsIn = new HashMap<>();
    private final SortedSet<String> promoted = new TreeSet<>();
    private final List<KafkaFacts.Omitted> omitted = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    KafkaDocuments(Mirroring.Order order, LinkCalls calls, List<ObjectInfo> here) {
        this.order = order;
        this.calls = calls;
        this.source = new KafkaTopics(calls, order.link());
        for (ComparedObject object : ComparedObject.all(here)) {
            local.put(object.info().ref(), object);
            if (object.spec().text(StreamFields.MIRROR_LINK).equals(order.link())) {
                mirrorOf.put(object.topic(), object);
            }
        }
    }

    MirrorDraft draft(List<StreamPattern> patterns) {
        SortedSet<String> chosen = new TreeSet<>();
        patterns.forEach(pattern -> chosen.addAll(matching(pattern)));
        KafkaFacts clients = calls.kafkaClients(order.link(), chosen);
        omitted.addAll(clients.omissions());
        if (!clients.groupsProblem().isEmpty()) {
            omit("unchecked", "groups", clients.groupsProblem(), "");
        }
        if (!order.recordsOnly()) {
            StateTopics state = new StateTopics(source.names, clients.groups());
            clients.groups().forEach(group -> addState(group.id(), state.of(group), chosen));
            for (KafkaFacts.Group group : clients.groups()) {
                state.doubtful(group).stream()
                        .filter(topic -> !chosen.contains(topic))
                        .filter(topic -> !mirrorOf.containsKey(topic) && !isPromoted(topic))
                        .forEach(topic -> omit("group", group.id(), StateTopics.DOUBT, topic));
            }
        }
        chosen.removeIf(this::staysPromoted);
        source.describe(chosen, omitted::add).forEach(this::add);
        clients.groups().forEach(this::check);
        partitionsIn.forEach(this::checkQuota);
        omitted.addAll(calls.kafkaCluster(order.link()).omissions());
        if (!promoted.isEmpty()) {
            notes.add("Skipped " + Omission.some(promoted) + ": promoted earlier.");
        }
        return new MirrorDraft(
                documents.values().stream()
                        .map(DocumentView::yaml)
                        .collect(Collectors.joining("---\n")),
                notes,
                Omission.of(omitted));
    }

    private List<String> matching(StreamPattern pattern) {
        List<String> topics = source.names.stream().filter(pattern::matchesTopic).toList();
        if (topics.isEmpty()) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "no topic of " + order.link() + " matches " + pattern,
                    "correct the pattern, or let the link's user describe the topics");
        }
        return topics;
    }

    /** With its offsets and without these topics, a job would go on with an empty state. */
    private void addState(String group, List<String> state, SortedSet<String> chosen) {
        List<String> added = state.stream().filter(topic -> !chosen.contains(topic)).toList();
        if (chosen.addAll(added)) {
            notes.add(
                    "Added "
                            + Omission.some(added)
                            + ": the state of the Streams job "
                            + group
                            + ".");
        }
    }

    /** A wildcard never replaces a topic that has moved: its new records exist only here. */
    private boolean staysPromoted(String topic) {
        boolean named =
                order.patterns().contains(topic)
                        || order.patterns().contains(KafkaTopics.stream(topic));
        return isPromoted(topic) && !(named && order.allowDataLoss()) && promoted.add(topic);
    }

    private boolean isPromoted(String topic) {
        QualifiedName name = KafkaNames.stream(topic);
        ComparedObject stream = name == null ? null : local.get(ref(name));
        return stream != null && ObjectFacts.of(stream.info()).promotedFrom().equals(order.link());
    }

    private void add(KafkaFacts.Topic topic) {
        ComparedObject mirror = mirrorOf.get(topic.name());
        QualifiedName name = KafkaNames.stream(topic.name());
        if (mirror != null) {
            KafkaTopics.differences(topic, mirror.spec())
                    .forEach(
                            text -> notes.add(mirror.ref() + " keeps its settings: " + text + "."));
            adopt(mirror.info().ref(), mirror.document(), topic);
        } else if (name == null) {
            omit(
                    "name",
                    topic.name(),
                    "not mirrored, since two dots end a namespace here, and this prefix is reserved. Apply a stream of another name with mirror.topic",
                    "");
        } else if (!topic.yaml().isEmpty() && isFree(ref(name), topic.name())) {
            addNamespace(topic.name(), "the stream " + name.name());
            adopt(ref(name), DocumentViews.of(topic.yaml()), topic);
        }
    }

    private boolean isFree(ObjectRef ref, String topic) {
        ComparedObject namesake = local.get(ref);
        if (namesake != null && namesake.document().isMirror()) {
            omit("name", topic, "not mirrored, since " + ref + " mirrors another source", "");
            return false;
        }
        if (namesake != null && !order.allowDataLoss()) {
            omit("name", topic, ref + " exists here, and only --allow-data-loss replaces it", "");
        }
        return true;
    }

    private void adopt(ObjectRef ref, DocumentView given, KafkaFacts.Topic topic) {
        SpecView spec =
                given.spec()
                        .without(StreamFields.PARTITIONS)
                        .without(StreamFields.MAX_RECORD_SIZE)
                        .with(StreamFields.MIRROR_LINK, order.link())
                        .with(StreamFields.MIRROR_TOPIC, topic.name());
        documents.put(
                ref,
                DocumentViews.header(ref)
                        .withLabels(given.labels())
                        .withSpec(MirrorDocuments.withScope(spec, order, true)));
        partitionsIn.merge(ref.namespace(), topic.partitions(), Integer::sum);
    }

    private void addNamespace(String id, String becomes) {
        NamespaceName namespace = KafkaNames.split(id).namespace();
        if (namespace.equals(NamespaceName.DEFAULT)) {
            return;
        }
        omit(
                "name",
                id,
                "becomes "
                        + becomes
                        + " in the namespace "
                        + namespace
                        + ", whose rights and quotas apply. Kafka's clients keep the name",
                "");
        ObjectRef ref = new ObjectRef("Namespace", "", namespace.value());
        if (!local.containsKey(ref)) {
            documents.putIfAbsent(ref, DocumentViews.header(ref));
        }
    }

    private void check(KafkaFacts.Group group) {
        for (KafkaFacts.Reading reading : group.reads()) {
            String topic = reading.topic();
            if (reading.offsets().isEmpty() || isPromoted(topic)) {
                continue;
            }
            SpecView mirror = planned(topic).spec();
            if (!mirror.has(StreamFields.MIRROR)) {
                omit("group", group.id(), "also reads topics that get no mirror", topic);
            } else if (!mirror.is(StreamFields.MIRROR_KAFKA_GROUPS, true)) {
                omit("group", group.id(), "its offsets are not copied with --records-only", topic);
            } else {
                addNamespace(group.id(), "a group");
            }
        }
    }

    /** Returns the mirror that a topic has after this command. */
    private DocumentView planned(String topic) {
        ComparedObject mirror = mirrorOf.get(topic);
        if (mirror != null) {
            return documents.getOrDefault(mirror.info().ref(), mirror.document());
        }
        QualifiedName name = KafkaNames.stream(topic);
        return name == null
                ? DocumentView.NONE
                : documents.getOrDefault(ref(name), DocumentView.NONE);
    }

    /** The plan does not see this: a mirror gets its partitions at its first contact. */
    private void checkQuota(String namespace, int needed) {
        ComparedObject stored = local.get(new ObjectRef("Namespace", "", namespace));
        if (stored != null) {
            stored.spec()
                    .find(NamespaceFields.QUOTA_PARTITIONS)
                    .filter(quota -> quota < needed)
                    .ifPresent(quota ->
                            notes.add(
                                    "The topics need "
                                            + Plural.of(needed, "partition")
                                            + ", and the namespace "
                                            + namespace
                                            + " allows "
                                            + quota
                                            + ": raise its quota."));
        }
    }

    private void omit(String kind, String name, String reason, String topic) {
        omitted.add(new KafkaFacts.Omitted(kind, name, reason, topic));
    }

    private static ObjectRef ref(QualifiedName name) {
        return new ObjectRef("Stream", name.namespace().value(), name.name().value());
    }
}
