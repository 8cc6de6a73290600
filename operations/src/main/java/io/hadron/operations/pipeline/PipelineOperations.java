package io.hadron.operations.pipeline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.RenderedYaml;
import io.hadron.operations.Report;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows and steers pipelines and their instances. */
public final class PipelineOperations {

    private PipelineOperations() {}

    /** Lists the pipelines of a namespace; empty = all. */
    public static Report<List<ObjectNode>> list(Call call, String namespace) {
        return report(call.admin().pipelines().list(namespace));
    }

    public static Report<List<ObjectNode>> listOne(Call call, String name) {
        return report(List.of(call.admin().pipelines().describe(name)));
    }

    private static Report<List<ObjectNode>> report(List<PipelineInfo> all) {
        boolean incomplete = all.stream().anyMatch(info -> !info.unanswered().isEmpty());
        return Report.of(all.stream().map(PipelineJson::of).toList())
                .withNoteIf(
                        all.isEmpty(),
                        "There are no pipelines. Apply a document of kind Pipeline; hadron demo pipeline shows one.")
                .withNoteIf(
                        incomplete,
                        "warning: the figures are incomplete, because partitions have not answered; see hadron cluster status")
                .withShortfallIf(incomplete, FailureKind.UNAVAILABLE);
    }

    public static Report<List<ObjectNode>> instances(
            Call call, String name, InstanceFilter filter) {
        return instances(call, name, filter, false, null);
    }

    /**
     * Lists instances.
     *
     * @param newest true = the newest of all partitions first; a reason implies it
     * @param reason the exact text of their last failure; null = any
     */
    public static Report<List<ObjectNode>> instances(
            Call call,
            String name,
            InstanceFilter filter,
            boolean newest,
            @Nullable String reason) {
        int limit = filter.limit();
        if (limit < 1 || limit == Integer.MAX_VALUE) {
            throw OperationFailure.usage("--limit is out of range", "for instance --limit 100");
        }
        InstanceFilter oneMore =
                new InstanceFilter(
                        filter.parked(), filter.open(), filter.stage(), filter.key(), limit + 1);
        List<InstanceInfo> found =
                newest || reason != null
                        ? new InstanceSearch(call, name).newest(oneMore, reason)
                        : call.admin().pipelines().instances(name, oneMore);
        List<ObjectNode> rows =
                found.stream().limit(limit).map(info -> InstanceJson.row(name, info)).toList();
        if (found.size() <= limit) {
            return Report.of(rows);
        }
        return Report.of(
                rows,
                List.of(
                        "There are more than "
                                + Figures.count(limit)
                                + "; raise --limit, or narrow the list."));
    }

    /** Counts the instances that are parked at a stage by their reasons; empty = at any stage. */
    public static ObjectNode failures(Call call, String name, String stage) {
        return new InstanceSearch(call, name).failures(stage);
    }

    /** Returns the instance of a record in each pipeline of its stream, or the state NONE. */
    public static List<ObjectNode> instancesOf(Call call, ObjectRef stream, String id) {
        var _ = call.admin().metadata(List.of(stream.namespace() + "/" + stream.name()));
        return call.admin().get("Pipeline", stream.namespace(), "").stream()
                .filter(object ->
                        RenderedYaml.read(object.yaml())
                                .at("/spec/input")
                                .asText()
                                .equals(stream.name()))
                .map(object -> rowOrNone(call, stream.namespace() + "/" + object.ref().name(), id))
                .toList();
    }

    private static ObjectNode rowOrNone(Call call, String name, String id) {
        try {
            return InstanceJson.row(name, call.admin().pipelines().instance(name, id));
        } catch (HadronException.NotFound e) {
            return about(name).put("state", "NONE");
        }
    }

    /** Returns an instance with its stages and its timeline. */
    public static ObjectNode instance(Call call, String name, String id) {
        return InstanceJson.whole(name, call.admin().pipelines().instance(name, id));
    }

    /** Gives parked stages all their attempts again. */
    public static Report<ObjectNode> retry(Call call, String name, InstanceChoice choice) {
        return switch (choice) {
            case InstanceChoice.Parked(String stage) ->
                    parked(
                            call,
                            name,
                            "retried",
                            call.admin().pipelines().retryParked(name, stage));
            case InstanceChoice.Named(List<String> ids) ->
                    each(call, name, "retried", ids, id -> retryOne(call, name, id));
            case InstanceChoice.ParkedFor chosen ->
                    Report.of(
                            about(name)
                                    .put(
                                            "retried",
                                            new InstanceSearch(call, name)
                                                    .change(
                                                            chosen,
                                                            id ->
                                                                    call.admin()
                                                                            .pipelines()
                                                                            .retry(name, id))));
        };
    }

    private static void retryOne(Call call, String name, String id) {
        if (!call.admin().pipelines().retry(name, id)) {
            throw OperationFailure.failed(
                    name + " " + id + " is not parked", "hadron pipeline show " + name + " " + id);
        }
    }

    public static Report<ObjectNode> cancel(Call call, String name, InstanceChoice choice) {
        return switch (choice) {
            case InstanceChoice.Parked(String stage) ->
                    parked(
                            call,
                            name,
                            "cancelled",
                            call.admin().pipelines().cancelParked(name, stage));
            case InstanceChoice.Named(List<String> ids) ->
                    each(
                            call,
                            name,
                            "cancelled",
                            ids,
                            id -> call.admin().pipelines().cancel(name, id));
            case InstanceChoice.ParkedFor chosen ->
                    Report.of(
                            about(name)
                                    .put(
                                            "cancelled",
                                            new InstanceSearch(call, name)
                                                    .change(
                                                            chosen,
                                                            id -> {
                                                                call.admin()
                                                                        .pipelines()
                                                                        .cancel(name, id);
                                                                return true;
                                                            })));
        };
    }

    private static Report<ObjectNode> parked(Call call, String name, String verb, long changed) {
        if (changed == 0 && call.admin().pipelines().describe(name).instances().parked() > 0) {
            call.say(
                    "The parked instances are at other stages, or can only be cancelled: hadron pipeline instances "
                            + name
                            + " --parked");
        }
        return Report.of(about(name).put(verb, changed));
    }

    /** An instance that cannot be changed does not stop the others. Throws if none is changed. */
    private static Report<ObjectNode> each(
            Call call, String name, String verb, List<String> ids, Consumer<String> change) {
        long changed = 0;
        RuntimeException failure = null;
        for (String id : ids) {
            try {
                change.accept(id);
                changed++;
            } catch (HadronException.NotFound
                    | HadronException.Conflict
                    | HadronException.Invalid
                    | OperationFailure e) {
                if (failure != null) {
                    call.say("error: " + failure.getMessage());
                }
                failure = e;
            }
        }
        if (failure != null && changed == 0) {
            throw failure;
        }
        Report<ObjectNode> report = Report.of(about(name).put(verb, changed));
        return failure == null ? report : report.withFailure(failure);
    }

    /** Runs an ended instance again from a stage; empty = all stages. */
    public static ObjectNode rerun(Call call, String name, String id, String from) {
        String run = call.admin().pipelines().rerun(name, id, from);
        return about(name).put("id", run);
    }

    public static ObjectNode pause(Call call, String name) {
        call.admin().pipelines().pause(name);
        return about(name).put("paused", true);
    }

    public static ObjectNode resume(Call call, String name) {
        call.admin().pipelines().resume(name);
        return about(name).put("paused", false);
    }

    private static ObjectNode about(String name) {
        return Json.object().put("pipeline", name);
    }
}
