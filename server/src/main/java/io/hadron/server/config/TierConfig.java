package io.hadron.server.config;

import io.hadron.core.model.DataSize;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/** The place to which streams with {@code retention.local} move their old records. */
public record TierConfig(
        @Setting(
                        value = "",
                        doc =
                                "s3://bucket/prefix, or the absolute path of an existing directory that all nodes share. All nodes must name the same place.")
                String url,
        @Setting(
                        value = "",
                        doc =
                                "URL of an S3 service other than Amazon's. If empty, AWS_ENDPOINT_URL applies.")
                String endpoint,
        @Setting(value = "", doc = "Region of the bucket. If empty, AWS_REGION applies.")
                String region,
        @Setting(
                        value = "",
                        doc =
                                "Directory with the files access-key and secret-key, and optionally session-token and ca.pem. Changed files need no restart. If empty, the AWS_ variables apply, as for backups.")
                Path credentials,
        @Setting(value = "100MiB", doc = "Bytes per second that this node uploads.") DataSize rate,
        @Setting(
                        value = "64MiB",
                        doc =
                                "Memory for records that were read from the tier. It is a part of limits.directMemory.")
                DataSize cache,
        @Setting(
                        value = "7d",
                        doc =
                                "How long the files of deleted records and streams stay in the tier. A copy of this cluster that has taken over the tier destroys nothing during that time.")
                Duration deleteAfter) {
    private static final Pattern BUCKET =
            Pattern.compile(
                    "s3://[A-Za-z0-9][\\w.-]{1,254}(/(?!\\.{1,2}(/|$))[^/?#@\\\\\\p{Cntrl}]+)*/*");
    private static final Pattern DIRECTORY = Pattern.compile("/\\P{Cntrl}*");

    public TierConfig {
        url = url.strip();
        endpoint = endpoint.strip();
        region = region.strip();
        // The messages leave out the values, since a wrong URL may hold a password.
        boolean directory = DIRECTORY.matcher(url).matches();
        Checks.that(
                url.isEmpty() || directory || BUCKET.matcher(url).matches(),
                "tier.url must be s3://bucket/prefix, or the absolute path of a directory."
                        + " A server's address goes into tier.endpoint, and keys into tier.credentials");
        Checks.that(
                endpoint.isEmpty() || isServer(endpoint),
                "tier.endpoint must be a URL such as https://storage.example:9000,"
                        + " without a user or an underscore in the host's name");
        Checks.that(
                region.matches("([A-Za-z0-9]+(-[A-Za-z0-9]+)*)?"),
                "tier.region must be a name such as eu-west-1");
        Checks.that(
                !directory || (endpoint + region + credentials).isEmpty(),
                "tier.endpoint, tier.region and tier.credentials are for S3, but tier.url is a"
                        + " directory. Write s3://bucket/prefix, or leave them out");
        Checks.range("tier.rate", rate, "64KiB", "1TiB");
        Checks.range("tier.cache", cache, "8MiB", "1TiB");
    }

    private static boolean isServer(String endpoint) {
        try {
            URI server = new URI(endpoint);
            return endpoint.matches("https?://[^@?#]+")
                    && server.getHost() != null
                    && server.getPort() <= 65_535;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    public boolean isSet() {
        return !url.isEmpty();
    }

    public boolean isDirectory() {
        return url.startsWith("/");
    }

    /** Returns the direct memory that the tier takes, which is none without a URL. */
    DataSize memory() {
        return isSet() ? cache : new DataSize(0);
    }
}
