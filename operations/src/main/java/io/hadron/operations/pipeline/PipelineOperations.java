package io.hadron.operations.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.admin.FoundInstances;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceScope;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineOverview;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Report;
import java.util.List;

/** Shows pipelines and their instances, and pauses pipelines. */
public final class PipelineOperations {

    private PipelineOperations() {}

    /** Lists the pipelines of a namespace; empty = all. */
    public static Report<List<PipelineStatus>> list(Call call, String namespace) {
        return report(call.admin().pipelines().overviews(namespace));
    }

    public static Report<List<PipelineStatus>> listOne(Call call, String name) {
        return report(List.of(call.admin().pipelines().overview(name)));
    }

    private static Report<List<PipelineStatus>> report(List<PipelineOverview> all) {
        boolean incomplete = all.stream().anyMatch(each -> !each.info().unanswered().isEmpty());
        return Report.of(all.stream().map(PipelineStatus::of).toList())
                .withNoteIf(
                        all.isEmpty(),
                        "There are no pipelines. Apply a document of kind Pipeline; hadron demo pipeline shows one.")
                .withNoteIf(
                        incomplete,
                        "warning: the figures are incomplete, because partitions have not answered; see hadron cluster status")
                .withShortfallIf(incomplete, FailureKind.UNAVAILABLE);
    }

    public static Report<List<InstanceRow>> instances(
            Call call, String name, InstanceFilter filter) {
        return instances(call, name, new InstanceQuery(filter, InstanceScope.ANY, null), false);
    }

    /**
     * Lists instances.
     *
     * @param newest true = the newest of all partitions first; a reason implies it
     */
    public static Report<List<InstanceRow>> instances(
            Call call, String name, InstanceQuery query, boolean newest) {
        int limit = query.limit();
        List<InstanceInfo> found =
                newest || query.reason() != null
                        ? new InstanceSearch(call, name).newest(query, limit + 1)
                        : call.admin()
                                .pipelines()
                                .instances(name, query.upTo(limit + 1), query.scope());
        List<InstanceRow> rows =
                found.stream().limit(limit).map(info -> InstanceRow.of(name, info)).toList();
        return cut(rows, found.size() > limit, limit);
    }

    /**
     * Lists the instances of the filter's key in all pipelines, the newest first.
     *
     * @param namespace empty = all
     */
    public static Report<List<InstanceRow>> find(Call call, String namespace, InstanceQuery query) {
        int limit = query.limit();
        // Nodes apply only the filter here, so a small limit would hide matches.
        boolean narrowed = query.reason() != null || !query.scope().equals(InstanceScope.ANY);
        int searched = narrowed ? Math.max(limit, InstanceFilter.ALL.limit()) : limit;
        FoundInstances found = call.admin().pipelines().find(namespace, query.upTo(searched));
        List<InstanceRow> rows =
                found.matches().stream()
                        .filter(match -> query.matches(match.instance()))
                        .map(match -> InstanceRow.of(match.pipeline(), match.instance()))
                        .toList();
        return cut(
                        rows.stream().limit(limit).toList(),
                        found.more() || rows.size() > limit,
                        rows.size() > limit ? limit : searched)
                .withNoteIf(
                        !found.forbidden().isEmpty(),
                        "warning: not searched, because you may not consume their input: "
                                + String.join(", ", found.forbidden().keySet()))
                .withNoteIf(
                        rows.isEmpty() && found.isComplete(),
                        "No instance matches"
                                + (namespace.isEmpty() ? "" : " in the namespace " + namespace)
                                + ". An event that is not read yet has none, and ended ones are kept only up to the pipeline's history.");
    }

    private static Report<List<InstanceRow>> cut(List<InstanceRow> rows, boolean more, int limit) {
        return Report.of(rows)
                .withNoteIf(
                        more,
                        "There are more than "
                                + Figures.count(limit)
                                + "; raise --limit, or narrow the list.");
    }

    /** Counts the instances that are parked at a stage by their reasons; empty = at any stage. */
    public static ParkedReasons failures(Call call, String name, String stage) {
        return new InstanceSearch(call, name).failures(stage);
    }

    /** Returns the instance of a record in each pipeline of its stream, or the state NONE. */
    public static List<RecordInstance> instancesOf(Call call, ObjectRef stream, String id) {
        var _ = call.admin().metadata(List.of(stream.namespace() + "/" + stream.name()));
        return call.admin().get("Pipeline", stream.namespace(), "").stream()
                .filter(object -> DocumentViews.of(object).input().equals(stream.name()))
                .map(object -> rowOrNone(call, stream.namespace() + "/" + object.ref().name(), id))
                .toList();
    }

    private static RecordInstance rowOrNone(Call call, String name, String id) {
        try {
            return InstanceRow.of(name, call.admin().pipelines().instance(name, id));
        } catch (HadronException.NotFound e) {
            return new RecordInstance.None(name, "NONE");
        }
    }

    /** Returns an instance with its stages and its timeline. */
    public static InstanceHistory instance(Call call, String name, String id) {
        return InstanceHistory.of(name, call.admin().pipelines().overview(name, id));
    }

    /** Returns the event and the outputs of an instance, as far as the caller may consume them. */
    public static List<InstanceValue> values(Call call, String name, String id) {
        return call.admin().pipelines().values(name, id).stream().map(InstanceValue::of).toList();
    }

    public static PipelinePause pause(Call call, String name) {
        call.admin().pipelines().pause(name);
        return new PipelinePause(name, true);
    }

    public static PipelinePause resume(Call call, String name) {
        call.admin().pipelines().resume(name);
        return new PipelinePause(name, false);
    }
}
