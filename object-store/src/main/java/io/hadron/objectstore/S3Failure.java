package io.hadron.objectstore;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** A failed call of the SDK, in words that name the file, the cause and the remedy. */
final class S3Failure extends IOException {
    private static final long serialVersionUID = 1L;
    private static final Set<Integer> TEMPORARY = Set.of(408, 409, 429, 500, 502, 503, 504);
    private static final Set<String> TEMPORARY_CODES =
            Set.of("RequestTimeout", "Throttling", "IDPCommunicationError");
    private static final Set<String> OLD_KEYS =
            Set.of("ExpiredToken", "InvalidToken", "TokenRefreshRequired", "InvalidAccessKeyId");

    /** A request through a proxy has got no answer. */
    static final class OfProxy extends IOException {
        private static final long serialVersionUID = 1L;

        OfProxy(String proxy, Exception cause) {
            super("through the proxy " + proxy + ": " + describe(cause), cause);
        }
    }

    private final int status;
    private final String code;
    private final boolean temporary;

    private S3Failure(String action, String reason, int status, String code, boolean temporary) {
        super("cannot " + action + ": " + reason.replaceAll("\\p{Cntrl}", " ").strip());
        this.status = status;
        this.code = code;
        this.temporary = temporary;
    }

    /**
     * @param keys the source of the request's keys
     */
    static S3Failure ofRequest(String action, String host, String keys, RuntimeException failure) {
        if (failure instanceof AwsServiceException refusal) {
            return new S3Failure(
                    action,
                    said(refusal) + advice(refusal, keys),
                    refusal.statusCode(),
                    code(refusal),
                    mayPass(failure));
        }
        String reason =
                isCausedBy(failure, IOException.class)
                        ? host + ": " + describe(failure)
                        : "the answer is not one of S3 ("
                                + describe(failure)
                                + "); check the endpoint";
        return new S3Failure(action, reason, 0, "", mayPass(failure));
    }

    /**
     * @param worked whether the source has given keys before, so that it is worth waiting for
     */
    static S3Failure ofKeys(String action, String keys, RuntimeException failure, boolean worked) {
        return new S3Failure(
                action,
                "no keys from " + keys + ": " + describe(failure) + "; check its settings",
                0,
                "",
                worked || (failure instanceof SdkException && mayPass(failure)));
    }

    int status() {
        return status;
    }

    boolean isTemporary() {
        return temporary;
    }

    /** Returns whether the object is absent, in a bucket that exists. */
    boolean isAbsent() {
        return status == 404 && !code.equals("NoSuchBucket");
    }

    /** Returns whether S3 itself has called the object absent. A proxy answers 404 too. */
    boolean isNoSuchKey() {
        return status == 404 && code.equals("NoSuchKey");
    }

    /** The answer to HEAD has no body, and so no code. */
    boolean mayNeedNewKeys() {
        return OLD_KEYS.contains(code) || (code.isEmpty() && (status == 400 || status == 403));
    }

    private static boolean mayPass(RuntimeException failure) {
        return failure instanceof AwsServiceException refusal
                ? TEMPORARY.contains(refusal.statusCode())
                        || TEMPORARY_CODES.contains(code(refusal))
                : isCausedBy(failure, IOException.class)
                        && !isCausedBy(failure, CertificateException.class);
    }

    private static String code(AwsServiceException refusal) {
        return refusal.awsErrorDetails() == null
                ? ""
                : Objects.toString(refusal.awsErrorDetails().errorCode(), "");
    }

    private static String said(AwsServiceException refusal) {
        String code = code(refusal);
        return "HTTP %s%.300s"
                .formatted(
                        refusal.statusCode(),
                        code.isEmpty()
                                ? ""
                                : " "
                                        + code
                                        + " ("
                                        + Objects.toString(
                                                refusal.awsErrorDetails().errorMessage(), "")
                                        + ")");
    }

    private static String advice(AwsServiceException refusal, String keys) {
        String code = code(refusal);
        if (!keys.equals(AwsKeySource.VARIABLES)
                && (OLD_KEYS.contains(code) || code.equals("SignatureDoesNotMatch"))) {
            return "; check or renew the keys of " + keys;
        }
        if (code.equals("AccessDenied") && String.valueOf(refusal.getMessage()).contains("kms:")) {
            return "; allow the keys of "
                    + keys
                    + " kms:GenerateDataKey and kms:Decrypt on the bucket's key";
        }
        if (code.matches("SecondLevelDomainForbidden|PathStyleDomainForbidden")) {
            return "; set AWS_S3_ADDRESSING_STYLE=virtual";
        }
        return switch (code) {
            case "PermanentRedirect", "AuthorizationHeaderMalformed" ->
                    "; set AWS_REGION to the bucket's region "
                            + refusal.awsErrorDetails()
                                    .sdkHttpResponse()
                                    .firstMatchingHeader("x-amz-bucket-region")
                                    .orElse("");
            case "InvalidAccessKeyId" -> "; check AWS_ACCESS_KEY_ID";
            case "SignatureDoesNotMatch" -> "; check AWS_SECRET_ACCESS_KEY";
            case "ExpiredToken", "InvalidToken" ->
                    "; renew the keys and AWS_SESSION_TOKEN, or use a profile or a role, whose keys are renewed";
            case "AccessDenied" -> "; allow the keys of " + keys + " to list, get, put and delete";
            case "RequestTimeTooSkewed" -> "; set this machine's clock";
            case "NoSuchBucket" -> "; check its name, or create the bucket";
            case "InvalidObjectState" -> "; bring the object back from its archive class";
            case "NotImplemented" -> "; use a service that honors If-None-Match and If-Match";
            default -> "";
        };
    }

    static String describe(Throwable failure) {
        if (failure instanceof AwsServiceException refusal) {
            return said(refusal);
        }
        if (failure instanceof OfProxy) {
            return String.valueOf(failure.getMessage());
        }
        if (failure instanceof UnknownHostException) {
            return "unknown host";
        }
        if (failure instanceof ConnectException) {
            return "no connection";
        }
        if (failure instanceof CertificateException) {
            return "its certificate is not trusted ("
                    + failure.getMessage()
                    + "); name its authority in AWS_CA_BUNDLE";
        }
        // The parser quotes its input, which may be a key.
        if (failure.getClass().getName().contains(".jackson.")) {
            return "the answer is not JSON";
        }
        Throwable cause = failure.getCause();
        return cause != null
                ? describe(cause)
                : "%.300s"
                        .formatted(
                                Objects.requireNonNullElse(
                                        failure.getMessage(), failure.toString()))
                        .strip();
    }

    private static boolean isCausedBy(@Nullable Throwable failure, Class<?> kind) {
        return failure != null
                && (kind.isInstance(failure) || isCausedBy(failure.getCause(), kind));
    }
}
