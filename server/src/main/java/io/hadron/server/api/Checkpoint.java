package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Identity;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Policy;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the requests of one connection as the node's mode demands, and records the refusals.
 * Thread-safe.
 */
final class Checkpoint {
    private final Api api;
    private final Channels channels;
    private volatile Guard strict;
    private volatile Guard open;

    Checkpoint(Api api, Caller caller, Channels channels) {
        this.api = api;
        this.channels = channels;
        this.open = new Guard(caller, Policy.OPEN, api.handlers.metadata, channels::needsOf);
        this.strict = api.onlyReports ? open.forReports() : open;
    }

    Caller caller() {
        return open.caller();
    }

    synchronized void identify(Identity identity) {
        open = open.with(caller().as(identity), Policy.OPEN);
        renew();
    }

    /** Returns the guard in force. It stays one object until the policy or the identity changes. */
    Guard guard() {
        return api.onlyReports ? open : strict();
    }

    private Guard strict() {
        Guard known = strict;
        return known.policy().equals(api.policy(caller())) ? known : renew();
    }

    private synchronized Guard renew() {
        Guard next = strict.with(caller(), api.policy(caller()));
        strict = next;
        return next;
    }

    /** Returns the failure for a request that must not run, or null. */
    @Nullable Failure refusal(String operation, Needs needs) {
        return refusal(operation, needs, AuditSubject.namedBy(needs));
    }

    /** As above, for a request whose objects are not those of its needs. */
    @Nullable Failure refusal(String operation, Needs needs, AuditSubject.Source subject) {
        Failure suspension = api.suspension();
        if (suspension != null
                && !guard().allows(Right.CLUSTER_OPERATE, Target.CLUSTER)
                && !guard().allows(Right.NODE, Target.CLUSTER)) {
            return suspension;
        }
        Guard guard = strict();
        Failure refusal = guard.refusal(needs);
        if (refusal != null && !api.onlyReports && channels.isClosed()) {
            // The token has ended. The client may have a new one for its next connection.
            return Failures.builder(ErrorCode.CONNECTION_LOST, "the connection is closed")
                    .setOutcome(Outcome.DEFINITE)
                    .build();
        }
        if (refusal != null) {
            record(
                    operation,
                    subject,
                    api.onlyReports ? refusal : guard.forReports().refusal(needs));
        }
        return api.onlyReports ? null : refusal;
    }

    /** An id that this node does not know yet is no missing right. */
    private void record(String operation, AuditSubject.Source subject, @Nullable Failure cause) {
        if (cause != null && cause.getCode() == ErrorCode.FORBIDDEN.number()) {
            api.handlers.door.refused(caller(), operation, subject, cause, !api.onlyReports);
            if (api.onlyReports) {
                api.wouldRefuse().note(caller(), operation, cause.getMessage());
            }
        }
    }

    void require(String operation, Needs needs) throws RequestFailure {
        require(operation, needs, AuditSubject.namedBy(needs));
    }

    void require(String operation, Needs needs, AuditSubject.Source subject) throws RequestFailure {
        Failure refusal = refusal(operation, needs, subject);
        if (refusal != null) {
            throw new RequestFailure(refusal);
        }
    }

    /**
     * Catches up before a refusal, since another node may just have confirmed the right. Blocks.
     */
    void catchUpFor(Needs needs) throws InterruptedException {
        if (api.suspension() == null
                && !caller().identity().roles().isEmpty()
                && guard().refusal(needs) != null) {
            api.handlers.fresh.catchUp();
        }
    }

    /** Returns a reply that checks the needs again, for a request that waits for records. */
    <A> Reply<A> atAnswer(String operation, Needs needs, Reply<A> reply) {
        return api.onlyReports
                ? reply
                : new Reply<>() {
                    @Override
                    public void answer(A value, List<Payload> batches) {
                        Failure refusal = refusal(operation, needs);
                        if (refusal == null) {
                            reply.answer(value, batches);
                        } else {
                            batches.forEach(Payload::release);
                            reply.fail(refusal);
                        }
                    }

                    @Override
                    public void fail(Failure failure) {
                        reply.fail(failure);
                    }
                };
    }

    /**
     * Returns a reply that records a request as a change, for a handler that finds it to be one.
     */
    <A> Reply<A> asChange(Operation<?> operation, AuditSubject subject, Reply<A> reply) {
        return api.handlers.door.watch(
                caller(), new DataOrders.Order(operation.name(), subject), reply);
    }
}
