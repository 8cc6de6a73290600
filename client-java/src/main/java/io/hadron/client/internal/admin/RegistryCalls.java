package io.hadron.client.internal.admin;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.RegistryReadRequest;
import io.hadron.proto.wire.RegistryReadResponse;

/** Reads schemas of the registry in a node's settings. Calls block, and may be repeated. */
public final class RegistryCalls {
    /**
     * The registry's JSON, or a problem.
     *
     * @param configured false if the node has no registry, or is too old for one
     * @param outage the problem holds for all schemas
     */
    public record Answer(boolean configured, String body, String problem, boolean outage) {}

    private final BlockingCalls calls;

    public RegistryCalls(Lane lane) {
        this.calls = new BlockingCalls(lane);
    }

    /** Reads a version of a subject, or with an empty subject an id. The number 0 reads nothing. */
    public Answer read(String stream, String subject, int number) {
        RegistryReadRequest request =
                RegistryReadRequest.newBuilder()
                        .setStream(stream)
                        .setSubject(subject)
                        .setNumber(number)
                        .build();
        try {
            RegistryReadResponse found =
                    calls.call(Method.REGISTRY_READ, request, RegistryReadResponse.parser());
            return new Answer(
                    found.getConfigured(), found.getBody(), found.getProblem(), found.getOutage());
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            return new Answer(false, "", "", false);
        }
    }
}
