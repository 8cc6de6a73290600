package io.hadron.aws;

import io.hadron.plugin.Context;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Unusable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Makes each call with a permit, and sorts its failure. The worker retries an {@link IOException}.
 */
final class AwsCalls {
    private final Context context;
    private final String subject;

    /** The subject appears in errors, as in "the queue orders". */
    AwsCalls(Context context, String subject) {
        this.context = context;
        this.subject = subject;
    }

    <T> T call(Supplier<T> request) throws IOException, InterruptedException {
        return attempt(request, _ -> false).orElseThrow();
    }

    /** Returns nothing after a failure that the caller expects. */
    <T> Optional<T> attempt(Supplier<T> request, Predicate<SdkException> expected)
            throws IOException, InterruptedException {
        context.permit();
        try {
            return Optional.of(request.get());
        } catch (SdkException | UncheckedIOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (e instanceof SdkException failure && expected.test(failure)) {
                return Optional.empty();
            }
            if (e instanceof AwsServiceException refusal) {
                throw retryOrPark(code(refusal), refusal.awsErrorDetails().errorMessage());
            }
            throw new IOException(
                    "A call to "
                            + subject
                            + " got no valid answer; its outcome is UNKNOWN. If this lasts, check the Account and the network.",
                    e);
        }
    }

    /** The service's code, or the HTTP status of an answer without a body. */
    static String code(SdkException failure) {
        return failure instanceof AwsServiceException refusal
                ? Objects.requireNonNullElse(
                        refusal.awsErrorDetails().errorCode(), "HTTP " + refusal.statusCode())
                : "";
    }

    static Predicate<SdkException> codes(String... codes) {
        return failure -> List.of(codes).contains(code(failure));
    }

    /**
     * Returns the exception for a code that may pass. Unknown codes count as such, since a retry
     * loses nothing.
     *
     * @throws Fatal for a code that needs an operator
     */
    IOException retryOrPark(String code, @Nullable String detail) {
        String text =
                "A call to "
                        + subject
                        + " failed with "
                        + code
                        + (detail == null ? "" : " (" + detail + ")")
                        + ". ";
        // The services spell one cause in several ways.
        String cause =
                code.replaceFirst("^AWS\\.SimpleQueueService\\.", "")
                        .replaceFirst("^KMS\\.?", "Kms")
                        .replaceFirst("Exception$", "");
        return switch (cause) {
            case "NoSuchBucket", "NonExistentQueue", "QueueDoesNotExist", "ResourceNotFound" ->
                    throw new Unusable(
                            text
                                    + "Create it, or correct its name or the region; then retry the connector.");
            case "AccessDenied",
                    "AllAccessDisabled",
                    "AccountProblem",
                    "InvalidPayer",
                    "NotAuthorized",
                    "NotSignedUp",
                    "OptInRequired" ->
                    throw new Unusable(
                            text
                                    + "Allow the call for the Account's keys; then retry the connector.");
            case "KmsAccessDenied",
                    "KmsDisabled",
                    "KmsInvalidState",
                    "KmsInvalidKeyUsage",
                    "KmsNotFound",
                    "KmsOptInRequired" ->
                    throw new Unusable(text + "Make its KMS key usable; then retry the connector.");
            case "PermanentRedirect",
                    "HTTP 301",
                    "AuthorizationHeaderMalformed",
                    "IllegalLocationConstraint",
                    "InvalidSecurity" ->
                    throw new Unusable(
                            text
                                    + "Correct the Account's region or endpoint; then retry the connector.");
            case "InvalidBucketName",
                    "InvalidAddress",
                    "InvalidArgument",
                    "InvalidRequest",
                    "KeyTooLongError",
                    "NotImplemented",
                    "UnsupportedOperation",
                    "Validation" ->
                    throw new Unusable(text + "Correct the settings; then retry the connector.");
            case "InvalidObjectState" ->
                    throw new Fatal(
                            text
                                    + "Restore the object from its archive; then retry the connector.");
            case "BatchRequestTooLong",
                    "EntityTooLarge",
                    "InvalidMessageContents",
                    "InvalidParameterValue",
                    "HTTP 413" ->
                    throw new Fatal(
                            text + "Publish the record in a size and form that the service takes.");
            // A rotation replaces the files of the keys one after another.
            case "ExpiredToken",
                    "InvalidAccessKeyId",
                    "InvalidClientTokenId",
                    "InvalidSignature",
                    "InvalidToken",
                    "TokenRefreshRequired",
                    "RequestExpired",
                    "RequestTimeTooSkewed",
                    "SignatureDoesNotMatch",
                    "UnrecognizedClient",
                    "HTTP 403" ->
                    new IOException(text + "Check the Account's keys and the worker's clock.");
            default -> new IOException(text + "The worker tries again.");
        };
    }
}
