package io.hadron.objectstore;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;

/** Calls S3 with current keys, and repeats a call after a temporary failure. Thread-safe. */
final class S3RetryingClient implements AutoCloseable {
    private static final int ATTEMPTS = 8;

    /** About five minutes: an outage would cost a point or a restore hours of work. */
    private static final int ATTEMPTS_AFTER_SUCCESS = 25;

    private static final int MOST_DOUBLINGS = 6;
    private static final Duration LOADING = Duration.ofMinutes(5);

    private final AwsSettings settings;
    private final Region region;
    private final String host;
    private final S3Transport transport;
    private final S3Client client;
    private final S3Timeouts times;
    private final S3CallWatchdog watch;
    private volatile AwsKeySource keys;
    private volatile @Nullable AwsCredentials current;
    private volatile boolean worked;

    /** Some stores drop the connection after a failed condition, unannounced. That is no news. */
    private final AtomicBoolean expectsDrop = new AtomicBoolean();

    private S3RetryingClient(AwsSettings settings, S3Timeouts times, Consumer<String> say) {
        URI endpoint = settings.s3Endpoint();
        String named = settings.region();
        if (endpoint == null && named == null) {
            throw new StoreSettingsException(
                    "the bucket's region is unknown",
                    "Set AWS_REGION, or name a server with --endpoint.");
        }
        this.settings = settings;
        this.region = named == null ? Region.US_EAST_1 : Region.of(named);
        this.host = endpoint == null ? "S3 in " + region : endpoint.getAuthority();
        this.times = times;
        this.watch = new S3CallWatchdog(times.silence(), say);
        this.transport = new S3Transport(settings);
        this.keys = AwsKeySource.of(settings, this::sts);
        // Many other stores know neither the newer checksums nor bodies in signed chunks.
        this.client =
                configured(S3Client.builder(), endpoint)
                        .httpClient(transport)
                        .credentialsProvider(() -> Objects.requireNonNull(current))
                        .forcePathStyle(endpoint != null && !settings.hasBucketInHost())
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .serviceConfiguration(
                                S3Configuration.builder()
                                        .chunkedEncodingEnabled(false)
                                        .expectContinueEnabled(false)
                                        .profileFile(ProfileFile.aggregator().build())
                                        .build())
                        .build();
    }

    /** Checks the settings, without a request. */
    static S3RetryingClient open(AwsSettings settings, S3Timeouts times, Consumer<String> say)
            throws InterruptedIOException {
        return new S3CallWatchdog(LOADING, say)
                .run("loading the client for S3", () -> new S3RetryingClient(settings, times, say));
    }

    private StsClientBuilder sts() {
        return configured(StsClient.builder(), settings.stsEndpoint()).httpClient(transport);
    }

    /** The SDK repeats in silence, and its automatic mode asks the instance for its region. */
    private <B extends AwsClientBuilder<B, ?>> B configured(B builder, @Nullable URI endpoint) {
        if (endpoint != null) {
            builder.endpointOverride(endpoint).fipsEnabled(false).dualstackEnabled(false);
        }
        return builder.region(region)
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(sdk ->
                        sdk.retryStrategy(AwsRetryStrategy.doNotRetry())
                                .defaultProfileFile(ProfileFile.aggregator().build()));
    }

    /**
     * Makes a call that may be repeated.
     *
     * @param action for messages, such as "read s3://bucket/file"
     * @throws S3Failure after a refusal, or after the last attempt
     */
    <T> T call(String action, Function<S3Client, T> call) throws IOException {
        boolean renewed = false;
        for (int attempt = 1; ; attempt++) {
            boolean last =
                    attempt
                            >= Math.min(
                                    times.mostAttempts(),
                                    worked ? ATTEMPTS_AFTER_SUCCESS : ATTEMPTS);
            try {
                T answer = once(action, call);
                worked = true;
                return answer;
            } catch (S3Failure failure) {
                if (failure.mayNeedNewKeys() && !renewed && renewKeys()) {
                    renewed = true;
                } else if (last || !failure.isTemporary()) {
                    worked = !failure.isTemporary() && failure.status() != 0;
                    if (failure.status() == 412) {
                        expectsDrop.set(true);
                    }
                    throw failure;
                } else if (failure.status() != 0 || !expectsDrop.getAndSet(false)) {
                    watch.say().accept(failure.getMessage() + "; trying again");
                    S3Timeouts.sleep(
                            times.pause()
                                    .multipliedBy(1L << Math.min(attempt - 1, MOST_DOUBLINGS)));
                }
            }
        }
    }

    /**
     * Drops the cached keys: they may end before their time, or this machine's clock may be late.
     */
    private boolean renewKeys() {
        try {
            AwsKeySource next = AwsKeySource.of(settings, this::sts);
            if (next.source().equals(AwsKeySource.VARIABLES)
                    || !next.source().equals(keys.source())) {
                return false;
            }
            keys = next;
            return true;
        } catch (StoreSettingsException e) {
            watch.say().accept("cannot renew the keys: " + e.getMessage());
            return false;
        }
    }

    <T> T once(String action, Function<S3Client, T> call) throws IOException {
        fetchKeys(action);
        try {
            return watch.run("waiting for " + host + " to " + action, () -> call.apply(client));
        } catch (SdkException | UncheckedIOException e) {
            throw S3Failure.ofRequest(action, host, keys.source(), e);
        }
    }

    private void fetchKeys(String action) throws IOException {
        AwsKeySource from = keys;
        try {
            current =
                    from.provider() instanceof StaticCredentialsProvider fixed
                            ? fixed.resolveCredentials()
                            : watch.run(
                                    "waiting for the keys of " + from.source(),
                                    from.provider()::resolveCredentials);
        } catch (RuntimeException e) {
            if (current == null && e instanceof StoreSettingsException) {
                throw e;
            }
            if (current == null && from.source().equals(AwsKeySource.INSTANCE)) {
                throw AwsKeySource.missing(
                        ", or a role. The instance gave none: " + S3Failure.describe(e));
            }
            throw S3Failure.ofKeys(action, from.source(), e, current != null);
        }
    }

    /** The providers and their clients own no threads, and share the transport. */
    @Override
    public void close() {
        client.close();
        transport.close();
    }
}
