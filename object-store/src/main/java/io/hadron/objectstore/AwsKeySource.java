package io.hadron.objectstore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;

/**
 * Chooses one source of keys, in the SDK's order. The SDK's own chain would go on after a failure,
 * and write the backup as somebody else.
 *
 * @param source for messages
 * @param provider renews the keys before they expire
 */
record AwsKeySource(String source, AwsCredentialsProvider provider) {
    static final String VARIABLES = "the AWS_ variables";
    static final String INSTANCE = "the instance's role";
    private static final String SESSION = "hadron-backup";
    private static final int LONGEST_CHAIN = 10;

    /** Checks the settings, and asks nobody yet. */
    static AwsKeySource of(AwsSettings settings, Supplier<StsClientBuilder> sts) {
        if (settings.variable("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY") != null) {
            return new AwsKeySource(VARIABLES, variables(settings));
        }
        Optional<Path> token = settings.path("AWS_WEB_IDENTITY_TOKEN_FILE");
        if (token.isPresent()) {
            String role = settings.variable("AWS_ROLE_ARN");
            if (role == null) {
                throw new StoreSettingsException(
                        "AWS_WEB_IDENTITY_TOKEN_FILE needs AWS_ROLE_ARN", "Set both, or neither.");
            }
            String session =
                    Objects.requireNonNullElse(settings.variable("AWS_ROLE_SESSION_NAME"), SESSION);
            return new AwsKeySource(
                    "the web identity of " + role,
                    webIdentity(sts.get(), role, session, token.get()));
        }
        return settings.profile()
                .flatMap(profile ->
                        ofProfile(settings, profile, sts, 0)
                                .map(provider ->
                                        new AwsKeySource(
                                                "the profile " + profile.name(), provider)))
                .orElseGet(() ->
                        settings.variable(
                                                "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
                                                "AWS_CONTAINER_CREDENTIALS_FULL_URI")
                                        != null
                                ? new AwsKeySource(
                                        "the container's role",
                                        ContainerCredentialsProvider.create())
                                : new AwsKeySource(INSTANCE, instance(settings)));
    }

    static StoreSettingsException missing(String detail) {
        return new StoreSettingsException(
                "S3 needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY" + detail,
                "Set both. Or set neither, and name a profile in AWS_PROFILE or give this machine a role.");
    }

    private static AwsCredentialsProvider variables(AwsSettings settings) {
        String id = settings.variable("AWS_ACCESS_KEY_ID");
        String secret = settings.variable("AWS_SECRET_ACCESS_KEY");
        if (id == null || secret == null) {
            throw missing("");
        }
        return StaticCredentialsProvider.create(
                keys(id, secret, settings.variable("AWS_SESSION_TOKEN")));
    }

    private static AwsCredentials keys(String id, String secret, @Nullable String session) {
        return session == null || session.isEmpty()
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, session);
    }

    private static AwsCredentialsProvider instance(AwsSettings settings) {
        if (Boolean.parseBoolean(settings.variable("AWS_EC2_METADATA_DISABLED"))) {
            throw missing("");
        }
        return InstanceProfileCredentialsProvider.builder()
                .profileFile(settings.files())
                .endpoint(settings.variable("AWS_EC2_METADATA_SERVICE_ENDPOINT"))
                .build();
    }

    private static AwsCredentialsProvider webIdentity(
            StsClientBuilder sts, String role, String session, Path token) {
        return StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                .stsClient(sts.credentialsProvider(AnonymousCredentialsProvider.create()).build())
                .refreshRequest(() ->
                        AssumeRoleWithWebIdentityRequest.builder()
                                .roleArn(role)
                                .roleSessionName(session)
                                .webIdentityToken(read(token))
                                .build())
                .build();
    }

    private static String read(Path token) {
        try {
            return Files.readString(token).strip();
        } catch (IOException e) {
            throw new StoreSettingsException(
                    String.valueOf(FileErrorMessages.cannot("read", token, e).getMessage()),
                    "Name the file of the web identity's token.");
        }
    }

    private static Optional<AwsCredentialsProvider> ofProfile(
            AwsSettings settings, Profile profile, Supplier<StsClientBuilder> sts, int depth) {
        if (Stream.of("sso_session", "sso_start_url", "login_session", "mfa_serial")
                        .anyMatch(profile.properties()::containsKey)
                && (profile.property("role_arn").isPresent()
                        || ownKeys(settings, profile).isEmpty())) {
            throw unfit(
                    profile,
                    "needs a person to sign in",
                    "Use a second profile with: credential_process = aws configure export-credentials --profile "
                            + profile.name());
        }
        String role = profile.property("role_arn").orElse(null);
        if (role == null) {
            return ownKeys(settings, profile);
        }
        String session = profile.property("role_session_name").orElse(SESSION);
        Optional<String> token = profile.property("web_identity_token_file");
        if (token.isPresent()) {
            return Optional.of(webIdentity(sts.get(), role, session, Path.of(token.get())));
        }
        String seconds = profile.property("duration_seconds").orElse("3600");
        if (!seconds.matches("\\d{3,5}")) {
            throw unfit(profile, "has a wrong duration_seconds", "Use 900 to 43200.");
        }
        AwsCredentialsProvider source = sourceOfRole(settings, profile, sts, depth);
        return Optional.of(
                StsAssumeRoleCredentialsProvider.builder()
                        .stsClient(sts.get().credentialsProvider(source).build())
                        .refreshRequest(request ->
                                request.roleArn(role)
                                        .roleSessionName(session)
                                        .durationSeconds(Integer.valueOf(seconds))
                                        .externalId(profile.property("external_id").orElse(null)))
                        .build());
    }

    private static AwsCredentialsProvider sourceOfRole(
            AwsSettings settings, Profile profile, Supplier<StsClientBuilder> sts, int depth) {
        String name = profile.property("source_profile").orElse(null);
        if (name == null) {
            return switch (profile.property("credential_source").orElse("")) {
                case "Environment" -> variables(settings);
                case "EcsContainer" -> ContainerCredentialsProvider.create();
                case "Ec2InstanceMetadata" -> instance(settings);
                default ->
                        throw unfit(
                                profile,
                                "has a role without a source",
                                "Add source_profile, or credential_source with EcsContainer or Ec2InstanceMetadata.");
            };
        }
        if (depth == LONGEST_CHAIN) {
            throw unfit(
                    profile,
                    "is part of a circle of roles",
                    "Let source_profile lead to a profile with keys.");
        }
        Profile source = settings.profile(name);
        return ownKeys(settings, source)
                .or(() -> ofProfile(settings, source, sts, depth + 1))
                .orElseThrow(() ->
                        unfit(source, "has no keys", "Add them, or name another source_profile."));
    }

    private static Optional<AwsCredentialsProvider> ownKeys(AwsSettings settings, Profile profile) {
        if (profile.property("aws_access_key_id").isPresent()) {
            return Optional.of(() -> written(settings.profile(profile.name())));
        }
        return profile.property("credential_process")
                .map(command ->
                        ProcessCredentialsProvider.builder()
                                .command(List.of("/bin/sh", "-c", command))
                                .build());
    }

    private static AwsCredentials written(Profile profile) {
        String id = profile.property("aws_access_key_id").orElse("");
        String secret = profile.property("aws_secret_access_key").orElse("");
        if (id.isEmpty() || secret.isEmpty()) {
            throw unfit(profile, "needs aws_access_key_id and aws_secret_access_key", "Set both.");
        }
        return keys(id, secret, profile.property("aws_session_token").orElse(null));
    }

    private static StoreSettingsException unfit(Profile profile, String problem, String advice) {
        return new StoreSettingsException("the profile " + profile.name() + " " + problem, advice);
    }
}
