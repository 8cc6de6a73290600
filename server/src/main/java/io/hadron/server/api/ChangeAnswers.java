package io.hadron.server.api;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;

/** Changes the schema for a caller that may not see or change all of it. On virtual threads. */
record ChangeAnswers(
        SchemaAnswers schema,
        Commands commands,
        FreshMetadata fresh,
        CheckedChanges checked,
        ScheduleStart start) {
    ChangeResponse apply(Call<SchemaRequests.Documents, ?> call)
            throws RequestFailure, InterruptedException {
        // The rights of an admin do not depend on the objects.
        CheckedChanges.Sender sender =
                call.guard().allows(Right.CLUSTER_ADMIN, Target.CLUSTER)
                        ? commands::send
                        : command -> checked.send(command, () -> check(call), commands::send);
        try {
            return call.shown()
                    .of(
                            schema.apply(
                                    call.request(),
                                    command -> sender.send(start.corrected(command))));
        } catch (RequestFailure e) {
            throw new RequestFailure(call.shown().of(e.failure()));
        }
    }

    private long check(Call<SchemaRequests.Documents, ?> call)
            throws RequestFailure, InterruptedException {
        long version = fresh.fresh().schemaVersion();
        call.checkpoint()
                .require(AdminOperations.APPLY.name(), call.request(), call.request().needs());
        return version;
    }

    ChangeResponse delete(Call<ChangeSet, ?> call) throws RequestFailure, InterruptedException {
        try {
            return call.shown().of(schema.commit(call.request(), commands::send));
        } catch (RequestFailure e) {
            throw new RequestFailure(call.shown().of(e.failure()));
        }
    }
}
