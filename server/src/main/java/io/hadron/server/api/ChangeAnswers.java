package io.hadron.server.api;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.cluster.planner.DocumentDefaults;
import io.hadron.core.cluster.planner.ReplicaMinimum;
import io.hadron.core.cluster.planner.StreamDefaults;
import io.hadron.core.model.Problem;
import io.hadron.ddl.DdlResult;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.CheckedSchemaChanges;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.ScheduleStartTime;
import io.hadron.server.api.schema.SchemaRequestParser;
import io.hadron.server.api.schema.SchemaWireCodec;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Changes the schema for a caller that may not see or change all of it. On virtual threads. */
record ChangeAnswers(
        SchemaAnswers schema,
        StreamDefaults defaults,
        ReplicaMinimum minimum,
        ControllerCommands commands,
        FreshMetadata fresh,
        CheckedSchemaChanges checked,
        ScheduleStartTime start) {
    ChangeResponse plan(SchemaRequestParser.Documents documents)
            throws RequestFailure, InterruptedException {
        requireNodes(documents.parsed());
        return schema.plan(withDefaults(documents));
    }

    ChangeResponse apply(Call<SchemaRequestParser.Documents, ?> call)
            throws RequestFailure, InterruptedException {
        requireNodes(call.request().parsed());
        SchemaRequestParser.Documents documents = storable(call.request());
        List<DesiredObject> written = documents.parsed().documents();
        long tried = schema.view().schemaVersion();
        // The rights of an admin do not depend on the objects. With defaults, only a pinned change
        // cannot reach a stream that somebody has created meanwhile.
        CheckedSchemaChanges.Sender small =
                !defaults.concern(written)
                                && call.guard().allows(Right.CLUSTER_ADMIN, Target.CLUSTER)
                        ? commands::send
                        : pinning(call, written, _ -> false);
        CheckedSchemaChanges.Sender large = pinning(call, written, version -> version != tried);
        try {
            return call.shown()
                    .of(
                            schema.apply(
                                    withDefaults(documents),
                                    command -> small.send(start.corrected(command)),
                                    command -> large.send(start.corrected(command))));
        } catch (RequestFailure e) {
            throw new RequestFailure(call.shown().of(e.failure()));
        }
    }

    private void requireNodes(DdlResult parsed) throws RequestFailure, InterruptedException {
        if (!parsed.problems().isEmpty()
                || minimum.refusal(schema.view(), parsed.documents()).isEmpty()) {
            return;
        }
        // This node may not have heard yet of a new member, or that the stream exists.
        Optional<String> refusal = minimum.refusal(fresh.fresh(), parsed.documents());
        if (refusal.isPresent()) {
            throw new RequestFailure(
                    Failures.builder(ErrorCode.UNAVAILABLE, refusal.get())
                            .setAdvice(ReplicaMinimum.ADVICE)
                            .build());
        }
    }

    /**
     * Outdated metadata would drop a choice that is applied right after an upgrade, or would take a
     * deleted pipeline for one that needs no {@code start}.
     */
    private SchemaRequestParser.Documents storable(SchemaRequestParser.Documents documents)
            throws RequestFailure, InterruptedException {
        List<DesiredObject> written = documents.parsed().documents();
        return documents.parsed().problems().isEmpty()
                        && written.stream().anyMatch(DocumentDefaults::hasChoices)
                ? replaced(documents, DocumentDefaults.storable(fresh.fresh(), written))
                : documents;
    }

    private SchemaRequestParser.Documents withDefaults(SchemaRequestParser.Documents documents) {
        List<DesiredObject> written = documents.parsed().documents();
        return defaults.concern(written)
                ? replaced(documents, defaults.fill(schema.view(), written))
                : documents;
    }

    private static SchemaRequestParser.Documents replaced(
            SchemaRequestParser.Documents documents, List<DesiredObject> objects) {
        DdlResult parsed = documents.parsed();
        return new SchemaRequestParser.Documents(
                documents.request(),
                new DdlResult(objects, parsed.problems(), parsed.broken()),
                documents.deletes());
    }

    /**
     * @param triesAgain tells for a schema version whether the heaps must be checked again
     */
    private CheckedSchemaChanges.Sender pinning(
            Call<SchemaRequestParser.Documents, ?> call,
            List<DesiredObject> written,
            LongPredicate triesAgain) {
        return command ->
                checked.send(
                        call.connection().team(),
                        command,
                        () -> check(call, command, triesAgain),
                        pinned ->
                                commands.send(
                                        defaults.concern(written)
                                                ? refilled(pinned, command.changes(), written)
                                                : pinned));
    }

    /**
     * The fingerprint is that of the written documents, so that a repeated request is known after
     * its streams exist.
     */
    private MetadataCommand.ApplyChangeSet refilled(
            MetadataCommand.ApplyChangeSet pinned, ChangeSet given, List<DesiredObject> written)
            throws RequestFailure, InterruptedException {
        return new MetadataCommand.ApplyChangeSet(
                new ChangeSet(
                        given.requestId(),
                        defaults.fill(fresh.fresh(), written),
                        given.deletes(),
                        pinned.changes().options()),
                new ChangeSet(given.requestId(), written, given.deletes(), given.options())
                        .fingerprint(),
                pinned.timeMs());
    }

    private long check(
            Call<SchemaRequestParser.Documents, ?> call,
            MetadataCommand command,
            LongPredicate triesAgain)
            throws RequestFailure, InterruptedException {
        MetadataView view = fresh.fresh();
        call.checkpoint().require(AdminOperations.APPLY.name(), call.request().needs());
        List<Problem> refusals =
                triesAgain.test(view.schemaVersion())
                        ? HeapNeed.refusals(view, command)
                        : List.of();
        if (!refusals.isEmpty()) {
            throw SchemaWireCodec.rejected(refusals);
        }
        return view.schemaVersion();
    }

    ChangeResponse delete(Call<ChangeSet, ?> call) throws RequestFailure, InterruptedException {
        try {
            return call.shown().of(schema.commit(call.request(), commands::send));
        } catch (RequestFailure e) {
            throw new RequestFailure(call.shown().of(e.failure()));
        }
    }
}
