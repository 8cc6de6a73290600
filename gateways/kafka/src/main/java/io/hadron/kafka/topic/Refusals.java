package io.hadron.kafka.topic;

import io.hadron.core.model.ProblemCode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Kafka's errors for the refusals of administrative requests. */
public final class Refusals {
    private static final int MAX_MESSAGE = 1_000;

    private Refusals() {}

    /**
     * Checks a right, and catches up before a refusal: another node may just have granted it.
     * Blocks.
     *
     * @throws ApiException with the given error if the right is missing
     */
    public static void require(Catalog catalog, String operation, Needs needs, Errors forbidden)
            throws InterruptedException {
        if (!catalog.allows(needs)) {
            catalog.catchUpOnce();
        }
        Failure refusal = catalog.refusal(operation, needs);
        if (refusal != null) {
            throw of(refusal, forbidden, Errors.INVALID_REQUEST).exception();
        }
    }

    /**
     * Translates a failure. All temporary ones become {@code REQUEST_TIMED_OUT}.
     *
     * @param forbidden the error for a missing right
     * @param invalid the error for a value that the planner refuses
     */
    static ApiError of(Failure failure, Errors forbidden, Errors invalid) {
        if (failure.getProblemsCount() == 0) {
            boolean lacksRight = failure.getCode() == ErrorCode.FORBIDDEN.number();
            return error(lacksRight ? forbidden : Errors.REQUEST_TIMED_OUT, failure.getMessage());
        }
        var problem = failure.getProblems(0);
        Errors error =
                switch (ProblemCode.valueOf(problem.getCode())) {
                    case TOO_FEW_NODES -> Errors.INVALID_REPLICATION_FACTOR;
                    case INVALID_VALUE -> invalid;
                    default -> Errors.POLICY_VIOLATION;
                };
        return error(error, problem.getMessage() + "; " + problem.getAdvice());
    }

    /**
     * As {@link #require}, but returns the refusal. It has no message, since each partition repeats
     * it.
     */
    static ApiError onTopic(Catalog catalog, String operation, Right right, String topic)
            throws InterruptedException {
        try {
            require(
                    catalog,
                    operation,
                    Topics.needs(right, topic),
                    Errors.TOPIC_AUTHORIZATION_FAILED);
            return ApiError.NONE;
        } catch (ApiException e) {
            return new ApiError(Errors.forException(e), null);
        }
    }

    static void requireClusterView(Catalog catalog) throws InterruptedException {
        require(
                catalog,
                "STATUS",
                Needs.cluster(Right.CLUSTER_VIEW),
                Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    public static ApiError of(ApiException refusal) {
        return error(Errors.forException(refusal), String.valueOf(refusal.getMessage()));
    }

    /** A message may quote the request, and a string on the wire ends at 32 KiB. */
    private static ApiError error(Errors error, String message) {
        return new ApiError(error, message.substring(0, Math.min(message.length(), MAX_MESSAGE)));
    }

    /** Returns the keys that several items have. */
    static <T, K> Set<K> repeated(Collection<T> items, Function<T, K> key) {
        Set<K> seen = new HashSet<>();
        return items.stream().map(key).filter(it -> !seen.add(it)).collect(Collectors.toSet());
    }
}
