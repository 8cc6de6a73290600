package io.hadron.links.kafka;

import io.hadron.core.mirror.CopyState;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.protocol.Errors;

/** Why a link cannot read Kafka, with the state that its mirrors show. */
public final class KafkaProblem extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final CopyState state;

    KafkaProblem(CopyState state, String message) {
        super(message, null, false, false);
        this.state = state;
    }

    public static KafkaProblem refused(String message) {
        return new KafkaProblem(CopyState.REFUSED, message);
    }

    static KafkaProblem unreachable(String message) {
        return new KafkaProblem(CopyState.UNREACHABLE, message);
    }

    /** No error code stops a copy: a broker that has just started knows no topic either. */
    static KafkaProblem of(short code, String subject) {
        Errors error = Errors.forCode(code);
        String text = "Kafka answers " + error.name() + " for " + subject;
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED ->
                    refused(text + ": the link's user needs the right Read on the topic");
            case GROUP_AUTHORIZATION_FAILED ->
                    refused(text + ": the link's user needs the right Describe on the group");
            case CLUSTER_AUTHORIZATION_FAILED,
                    INVALID_TOPIC_EXCEPTION,
                    UNSUPPORTED_VERSION,
                    UNSUPPORTED_COMPRESSION_TYPE ->
                    refused(text);
            default -> unreachable(text);
        };
    }

    /** Finds the cause of a failed call. */
    public static KafkaProblem of(Throwable failure) {
        if ((failure instanceof CompletionException || failure instanceof ExecutionException)
                && failure.getCause() != null) {
            return of(failure.getCause());
        }
        return switch (failure) {
            case KafkaProblem known -> known;
            case AuthenticationException _, AuthorizationException _ ->
                    refused("Kafka refuses the link: " + failure.getMessage());
            default -> unreachable("Kafka cannot be read: " + failure);
        };
    }

    static void check(short code, String subject) {
        if (code != 0) {
            throw of(code, subject);
        }
    }

    public CopyState state() {
        return state;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
