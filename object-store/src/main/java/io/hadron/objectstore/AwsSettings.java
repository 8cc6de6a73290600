package io.hadron.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;

/** The {@code AWS_} variables, and the profile that they name. A variable wins over the profile. */
final class AwsSettings {
    private final Map<String, String> environment;
    private final @Nullable String endpoint;

    /**
     * @param endpoint of S3, from the command line
     */
    AwsSettings(Map<String, String> environment, @Nullable String endpoint) {
        this.environment = environment;
        this.endpoint =
                endpoint != null ? endpoint : variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
    }

    /** Returns the first variable that is set, without the line end that a file may have added. */
    @Nullable String variable(String... names) {
        for (String name : names) {
            String value = environment.getOrDefault(name, "").replace("\uFEFF", "").strip();
            if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
                throw new StoreSettingsException(
                        name + " has a character that is not printable ASCII",
                        "Set the variable again.");
            }
            if (!value.isEmpty()) {
                return value;
            }
        }
        return null;
    }

    /** Returns the first variable that is set, unchecked: it may be meant for another program. */
    @Nullable String text(String... names) {
        return Arrays.stream(names)
                .map(name -> environment.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a named server wants the bucket in its host name instead of the path. */
    boolean hasBucketInHost() {
        String style = Objects.requireNonNullElse(variable("AWS_S3_ADDRESSING_STYLE"), "auto");
        if (!style.matches("auto|path|virtual")) {
            throw new StoreSettingsException(
                    "AWS_S3_ADDRESSING_STYLE is '" + style + "'", "Set it to path or virtual.");
        }
        return style.equals("virtual");
    }

    Optional<Path> path(String variable) {
        return Optional.ofNullable(environment.get(variable))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(text ->
                        text.startsWith("~/") ? home().resolve(text.substring(2)) : Path.of(text));
    }

    private Path home() {
        return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home", "/")));
    }

    @Nullable String region() {
        String region =
                Optional.ofNullable(variable("AWS_REGION", "AWS_DEFAULT_REGION"))
                        .or(() -> property("region"))
                        .orElse(null);
        if (region != null && !region.matches("[A-Za-z0-9]+(-[A-Za-z0-9]+)*")) {
            throw new StoreSettingsException(
                    "'" + region + "' is not a region",
                    "Set AWS_REGION to a name such as eu-west-1.");
        }
        return region;
    }

    /** Returns null for Amazon's service. */
    @Nullable URI s3Endpoint() {
        return endpoint(endpoint, "s3", "--endpoint or AWS_ENDPOINT_URL");
    }

    /** Returns null for Amazon's service. */
    @Nullable URI stsEndpoint() {
        return endpoint(
                variable("AWS_ENDPOINT_URL_STS", "AWS_ENDPOINT_URL"),
                "sts",
                "AWS_ENDPOINT_URL_STS");
    }

    private @Nullable URI endpoint(@Nullable String given, String service, String setting) {
        if (given != null) {
            return url(given, service, setting);
        }
        return property("services")
                .flatMap(name -> files().getSection("services", name))
                .flatMap(section -> section.property(service + ".endpoint_url"))
                .or(() -> property("endpoint_url"))
                .map(text -> url(text, service, "the profile's endpoint_url"))
                .orElse(null);
    }

    private static URI url(String text, String service, String setting) {
        try {
            URI url = new URI(text.replaceAll("/+$", ""));
            if (text.matches("https?://[^@?#]+")
                    && url.getHost() != null
                    && url.getPort() <= 65_535) {
                return url;
            }
        } catch (URISyntaxException _) {
            // The message below leaves out the text, which may hold a password.
        }
        throw new StoreSettingsException(
                "the "
                        + service.toUpperCase(Locale.ROOT)
                        + " endpoint is not a URL such as https://storage.example:9000",
                "Check " + setting + ". A host name has no underscore.");
    }

    Optional<String> property(String name) {
        return profile().flatMap(profile -> profile.property(name));
    }

    /** Variables that name keys and a place are complete: no profile may redirect their backups. */
    Optional<Profile> profile() {
        if (variable("AWS_ACCESS_KEY_ID") != null
                && (endpoint != null || variable("AWS_REGION", "AWS_DEFAULT_REGION") != null)) {
            return Optional.empty();
        }
        String name = variable("AWS_PROFILE");
        return name == null || name.equals("default")
                ? files().profile("default")
                : Optional.of(profile(name));
    }

    /** Reads the files anew, since other programs renew the keys in them. */
    Profile profile(String name) {
        return files().profile(name)
                .orElseThrow(() ->
                        new StoreSettingsException(
                                "there is no profile '"
                                        + name
                                        + "' in "
                                        + configFile()
                                        + " or "
                                        + credentialsFile(),
                                "Check AWS_PROFILE and source_profile, or add the profile."));
    }

    private Path configFile() {
        return path("AWS_CONFIG_FILE").orElse(home().resolve(".aws/config"));
    }

    private Path credentialsFile() {
        return path("AWS_SHARED_CREDENTIALS_FILE").orElse(home().resolve(".aws/credentials"));
    }

    ProfileFile files() {
        return ProfileFile.aggregator()
                .addFile(read(credentialsFile(), ProfileFile.Type.CREDENTIALS))
                .addFile(read(configFile(), ProfileFile.Type.CONFIGURATION))
                .build();
    }

    private static ProfileFile read(Path file, ProfileFile.Type type) {
        try {
            String text =
                    Files.isRegularFile(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
            return ProfileFile.builder().type(type).content(text.replace("\uFEFF", "")).build();
        } catch (IOException e) {
            throw new StoreSettingsException(
                    String.valueOf(FileErrorMessages.cannot("read", file, e).getMessage()),
                    "Check the file's permissions.");
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new StoreSettingsException(file + ": " + e.getMessage(), "Correct the file.");
        }
    }
}
