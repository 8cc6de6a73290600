package io.hadron.server.api.access;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.RoleSpec.ClusterRight;
import io.hadron.core.model.RoleSpec.Verb;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.TopicNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rights of one role at one version of the schema. Thread-safe. */
final class CompiledRole {
    private static final Set<String> CLUSTER_STREAMS = Set.of("events", "metrics");

    private record Grant(NamePatterns namespaces, NamePatterns names) {}

    private final ClusterRight cluster;
    private final MetadataView view;
    private final Map<Verb, List<Grant>> grants = new EnumMap<>(Verb.class);
    private final Map<Verb, List<String>> topics = new EnumMap<>(Verb.class);

    /** The pipelines that the patterns of {@code stages} reach. */
    private final List<Grant> pipelines = new ArrayList<>();

    private volatile @Nullable Set<Target> inputs;

    CompiledRole(RoleSpec spec, MetadataView view) {
        this.cluster = spec.cluster();
        this.view = view;
        for (RoleSpec.Rule rule : spec.allow()) {
            NamePatterns namespaces = new NamePatterns(List.of(rule.namespace()));
            rule.patterns().forEach((verb, patterns) -> add(namespaces, verb, patterns));
        }
    }

    private void add(NamePatterns namespaces, Verb verb, List<String> patterns) {
        if (verb.isOnTopics()) {
            topics.computeIfAbsent(verb, _ -> new ArrayList<>()).addAll(patterns);
        } else {
            grants.computeIfAbsent(verb, _ -> new ArrayList<>())
                    .add(new Grant(namespaces, new NamePatterns(patterns)));
        }
        if (verb == Verb.STAGES) {
            List<String> names = patterns.stream().map(stage -> stage.split("/", -1)[0]).toList();
            pipelines.add(new Grant(namespaces, new NamePatterns(names)));
        }
    }

    boolean allows(Right right, Target target) {
        Verb verb = right.verb();
        if (byCluster(right, target)) {
            return true;
        }
        return verb != null
                && switch (target) {
                    case Target.Named named -> verb == Verb.VIEW ? sees(named) : has(verb, named);
                    case Target.Stage(QualifiedName pipeline, String name) ->
                            matches(
                                    grants.get(verb),
                                    pipeline.namespace().value(),
                                    pipeline.name() + "/" + name);
                    case Target.Topic(String pattern) ->
                            covers(verb, pattern) || covers(Verb.TOPICS, pattern);
                    case Target.Branch branch -> sharesIn(branch.name());
                    case Target.Cluster _, Target.Transaction _, Target.Unknown _ -> false;
                };
    }

    private boolean byCluster(Right right, Target target) {
        return switch (cluster) {
            case NONE -> false;
            case VIEW -> isViewing(right, target);
            case OPERATE -> right == Right.CLUSTER_OPERATE || isViewing(right, target);
            case ADMIN -> right != Right.NODE;
        };
    }

    private static boolean isViewing(Right right, Target target) {
        return right == Right.VIEW
                || right == Right.CLUSTER_VIEW
                || (right == Right.CONSUME
                        && target instanceof Target.Named named
                        && named.namespace().equals(NamespaceName.SYSTEM.value())
                        && CLUSTER_STREAMS.contains(named.name()));
    }

    private boolean sees(Target.Named named) {
        return oversees(named)
                || switch (named.kind()) {
                    case NAMESPACE ->
                            grants.values().stream()
                                    .flatMap(List::stream)
                                    .anyMatch(grant ->
                                            grant.namespaces.matchesNamespace(named.name()));
                    case STREAM ->
                            has(Verb.PUBLISH, named)
                                    || has(Verb.CONSUME, named)
                                    || inputs().contains(named);
                    case PIPELINE -> matches(pipelines, named.namespace(), named.name());
                    case GROUP, ROLE, ISSUER, USER, TOKEN, CONNECTOR, JOB, ACCOUNT, PLUGIN -> false;
                };
    }

    private boolean oversees(Target.Named named) {
        return has(Verb.VIEW, named) || has(Verb.MANAGE, named);
    }

    /** A client reaches a group or a pipeline through the leaders of its stream. */
    private Set<Target> inputs() {
        Set<Target> streams = inputs;
        if (streams == null) {
            streams = new HashSet<>();
            for (SchemaObject.GroupInfo group : view.groups()) {
                if (sees(Target.of(group.ref()))) {
                    streams.add(Target.stream(group.name().sibling(group.spec().stream())));
                }
            }
            for (SchemaObject.PipelineInfo pipeline : view.pipelines()) {
                if (sees(Target.of(pipeline.ref()))) {
                    streams.add(Target.stream(pipeline.name().sibling(pipeline.spec().input())));
                }
            }
            inputs = streams;
        }
        return streams;
    }

    /** A branch has one revision in the whole cluster. A high one would block its other users. */
    private boolean sharesIn(String branch) {
        List<Target.Named> objects =
                Stream.<Collection<? extends SchemaObject>>of(
                                view.namespaces(),
                                view.streams(),
                                view.groups(),
                                view.pipelines(),
                                view.access().roles(),
                                view.access().issuers())
                        .<SchemaObject>flatMap(Collection::stream)
                        .filter(object -> isOf(branch, object.meta().managed()))
                        .map(object -> Target.of(object.ref()))
                        .toList();
        return grants.containsKey(Verb.MANAGE)
                && (objects.isEmpty()
                        || objects.stream()
                                .anyMatch(named ->
                                        named.kind() == Kind.NAMESPACE
                                                ? managesIn(named.name())
                                                : has(Verb.MANAGE, named)));
    }

    private static boolean isOf(String branch, @Nullable Managed managed) {
        return managed != null && managed.branch().equals(branch);
    }

    private boolean managesIn(String namespace) {
        return grants.getOrDefault(Verb.MANAGE, List.of()).stream()
                .anyMatch(grant -> grant.namespaces.matchesNamespace(namespace));
    }

    private boolean has(Verb verb, Target.Named named) {
        return named.kind().inNamespace()
                && matches(grants.get(verb), named.namespace(), named.name());
    }

    private static boolean matches(@Nullable List<Grant> all, String namespace, String name) {
        for (int i = 0; all != null && i < all.size(); i++) {
            if (all.get(i).namespaces.matchesNamespace(namespace)
                    && all.get(i).names.matches(name)) {
                return true;
            }
        }
        return false;
    }

    private boolean covers(Verb verb, String pattern) {
        List<String> allowed = topics.getOrDefault(verb, List.of());
        for (int i = 0; i < allowed.size(); i++) {
            if (TopicNames.covers(allowed.get(i), pattern)) {
                return true;
            }
        }
        return false;
    }
}
