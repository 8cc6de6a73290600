package io.hadron.server.api.registry;

import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.RegistryReadRequest;
import io.hadron.proto.wire.RegistryReadResponse;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.config.SchemaRegistryConfig;
import io.hadron.server.registry.RegistryHttp;
import io.hadron.server.registry.SubjectFilter;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the schema registry for readers, so that its credentials stay on the node. */
public final class RegistryOperations {
    public static final Table<RegistryOperations> TABLE = Table.building(RegistryOperations::new);

    public static final Unary<RegistryReadRequest, RegistryReadResponse> REGISTRY_READ =
            TABLE.row("REGISTRY_READ", RegistryReadRequest.parser())
                    .needs(request -> Needs.stream(Right.CONSUME, request.getStream()))
                    .unaudited()
                    .blocking((node, call) -> node.read(call.connection().team(), call.request()));

    private static final Logger LOG = LoggerFactory.getLogger(RegistryOperations.class);
    private static final int MOST_AT_ONCE = 8;

    private final Shares requests = new Shares(MOST_AT_ONCE);
    private final AtomicBoolean down = new AtomicBoolean();
    private final @Nullable RegistryHttp registry;
    private final SubjectFilter subjects;

    private RegistryOperations(NodeParts parts) {
        SchemaRegistryConfig config = parts.config().schemaRegistry();
        boolean unlimited =
                config.subjects().isEmpty()
                        && parts.config().security().mode() == SecurityMode.OPEN;
        subjects =
                new SubjectFilter(
                        unlimited ? SubjectFilter.ALL : config.subjects(), parts.metadata());
        registry = config.isSet() ? new RegistryHttp(config.access(), RegistryHttp.PATIENCE) : null;
    }

    private RegistryReadResponse read(Team team, RegistryReadRequest request)
            throws RequestFailure, InterruptedException {
        var response = RegistryReadResponse.newBuilder().setConfigured(registry != null);
        if (registry == null || request.getNumber() == 0) {
            return response.build();
        }
        if (!requests.tryTake(team, 1)) {
            throw new RequestFailure(
                    ErrorCode.OVERLOADED, "too many requests wait for the schema registry");
        }
        try {
            RegistryHttp.Answer answer =
                    subjects.read(
                            registry,
                            QualifiedName.parse(request.getStream()),
                            request.getSubject(),
                            request.getNumber());
            log(answer);
            return response.setBody(answer.body())
                    .setProblem(answer.problem())
                    .setOutage(answer.outage())
                    .build();
        } finally {
            requests.give(team, 1);
        }
    }

    private void log(RegistryHttp.Answer answer) {
        if (answer.outage() && !down.getAndSet(true)) {
            LOG.warn(
                    "Schemas cannot be read: {}. Check the settings under schemaRegistry",
                    answer.problem());
        } else if (answer.problem().isEmpty() && down.getAndSet(false)) {
            LOG.info("The schema registry answers again");
        }
    }
}
