package io.hadron.operations.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A folder in a bucket.
 *
 * @param bucketUrl without a slash at its end
 * @param prefix empty, or with a slash at its end
 */
record S3Place(String bucketUrl, String bucket, String prefix) {
    static final String SCHEME = "s3://";

    static S3Place of(
            String destination, @Nullable String endpoint, Map<String, String> environment) {
        List<String> parts =
                List.of(
                        destination
                                .substring(SCHEME.length())
                                .replaceAll("/+$", "")
                                .split("/", -1));
        String bucket = parts.getFirst();
        if (!bucket.matches("[A-Za-z0-9][\\w.-]{1,254}")
                || parts.stream().anyMatch(part -> part.matches("\\.{0,2}"))) {
            throw OperationFailure.usage(
                    "the destination is not of the form s3://bucket/prefix",
                    "A server's address goes into --endpoint, and keys into the AWS_ variables.");
        }
        String prefix =
                parts.stream().skip(1).map(part -> part + "/").collect(Collectors.joining());
        String server =
                endpoint != null
                        ? endpoint
                        : variable(environment, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
        return new S3Place(
                server != null ? origin(server) + "/" + bucket : atAmazon(bucket, environment),
                bucket,
                prefix);
    }

    private static String atAmazon(String bucket, Map<String, String> environment) {
        String region = region(environment);
        if (region == null) {
            throw OperationFailure.usage(
                    "the bucket's region is unknown",
                    "Set AWS_REGION, or name a server with --endpoint.");
        }
        String host = "s3." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "");
        // Amazon's certificates do not cover a bucket with a dot as a part of the host name.
        return "https://"
                + (bucket.matches("[a-z0-9-]+[a-z0-9]")
                        ? bucket + "." + host
                        : host + "/" + bucket);
    }

    /** Drops a default port, as the HTTP client does in the signed Host header. */
    private static String origin(String endpoint) {
        try {
            URI url = new URI(endpoint.replaceAll("/+$", ""));
            if (endpoint.matches("https?://[^@?#]+")
                    && url.getHost() != null
                    && url.getPort() <= 65_535) {
                int usual = endpoint.startsWith("https") ? 443 : 80;
                String port =
                        url.getPort() < 0 || url.getPort() == usual ? "" : ":" + url.getPort();
                return url.getScheme() + "://" + url.getHost() + port + url.getRawPath();
            }
        } catch (URISyntaxException _) {
            // The message below leaves out the text, which may hold a password.
        }
        throw OperationFailure.usage(
                "the S3 endpoint is not a URL such as https://storage.example:9000",
                "Check --endpoint or AWS_ENDPOINT_URL. A host name has no underscore.");
    }

    static @Nullable String region(Map<String, String> environment) {
        String region = variable(environment, "AWS_REGION", "AWS_DEFAULT_REGION");
        if (region != null && !region.matches("[A-Za-z0-9]+(-[A-Za-z0-9]+)*")) {
            throw OperationFailure.usage(
                    "'" + region + "' is not a region",
                    "Set AWS_REGION to a name such as eu-west-1.");
        }
        return region;
    }

    /** Returns the first variable that is set, without the line end that a file may have added. */
    static @Nullable String variable(Map<String, String> environment, String... names) {
        for (String name : names) {
            String value = environment.getOrDefault(name, "").replace("\uFEFF", "").strip();
            if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
                throw OperationFailure.usage(
                        name + " has a character that is not printable ASCII",
                        "Set the variable again.");
            }
            if (!value.isEmpty()) {
                return value;
            }
        }
        return null;
    }

    URI url(String name) throws IOException {
        return URI.create(
                bucketUrl + "/" + encode(prefix + StoreNames.checked(name)).replace("%2F", "/"));
    }

    /** The parameters are in the order that the signature needs. */
    URI listing(String token) {
        return URI.create(
                bucketUrl
                        + "/?"
                        + (token.isEmpty() ? "" : "continuation-token=" + encode(token) + "&")
                        + "list-type=2&prefix="
                        + encode(prefix));
    }

    String shown(String name) {
        return (SCHEME + bucket + "/" + prefix + name).replaceAll("/$", "");
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }
}
