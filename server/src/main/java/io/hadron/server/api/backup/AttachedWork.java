package io.hadron.server.api.backup;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.PluginIndex;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.WorkSpec;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the connectors that use some streams, and their plugins, for a backup of these streams. */
record AttachedWork(MetadataView view, Guard guard) {

    /** Leaves out the objects whose streams the caller may not read. The command names them. */
    List<WorkInfo> on(List<StreamInfo> streams) {
        Set<QualifiedName> chosen =
                streams.stream().map(StreamInfo::name).collect(Collectors.toSet());
        PluginIndex plugins = new PluginIndex(view);
        return view.work().stream()
                .filter(work ->
                        work.ref().kind() == Kind.CONNECTOR
                                && used(work).anyMatch(chosen::contains))
                .flatMap(work -> Stream.concat(Stream.of(work), pluginsOf(work, plugins)))
                .distinct()
                .filter(work ->
                        streamsOf(work)
                                .allMatch(stream ->
                                        guard.refusal(Needs.object(Right.CONSUME, stream.ref()))
                                                == null))
                .toList();
    }

    Stream<StreamInfo> streamsOf(WorkInfo work) {
        return Stream.of(Owned.values())
                .filter(Owned::isStream)
                .flatMap(part -> Stream.ofNullable(view.stream(work.owned(part))));
    }

    private Stream<QualifiedName> used(WorkInfo connector) {
        WorkSpec spec = connector.spec();
        String namespace = connector.ref().namespace();
        Stream<String> inputs =
                Stream.ofNullable(spec.pipeline())
                        .flatMap(name ->
                                Stream.ofNullable(view.pipeline(QualifiedName.of(namespace, name))))
                        .map(pipeline -> pipeline.spec().input().value());
        return Stream.concat(
                        inputs, Stream.of(spec.reads(), spec.output()).filter(Objects::nonNull))
                .map(name -> QualifiedName.of(namespace, name));
    }

    private static Stream<WorkInfo> pluginsOf(WorkInfo connector, PluginIndex plugins) {
        return WorkSpec.CODE_FIELDS.stream()
                .flatMap(field ->
                        Stream.ofNullable(connector.spec().code(field))
                                .flatMap(code ->
                                        plugins
                                                .offering(connector.ref(), field, code.name())
                                                .stream()));
    }
}
