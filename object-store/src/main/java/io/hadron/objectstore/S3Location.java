package io.hadron.objectstore;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A folder in a bucket.
 *
 * @param prefix empty, or with a slash at its end
 */
record S3Location(String bucket, String prefix) {
    static final String SCHEME = "s3://";

    static S3Location of(String destination) {
        List<String> parts =
                List.of(
                        destination
                                .substring(SCHEME.length())
                                .replaceAll("/+$", "")
                                .split("/", -1));
        String bucket = parts.getFirst();
        if (!bucket.matches("[A-Za-z0-9][\\w.-]{1,254}")
                || parts.stream().anyMatch(part -> part.matches("\\.{0,2}"))) {
            throw new StoreSettingsException(
                    "the destination is not of the form s3://bucket/prefix",
                    "A server's address goes into --endpoint, and keys into the AWS_ variables.");
        }
        if (bucket.endsWith("--x-s3")) {
            throw new StoreSettingsException(
                    bucket + " is a directory bucket, whose listings are not sorted",
                    "Use a general purpose bucket.");
        }
        String prefix =
                parts.stream().skip(1).map(part -> part + "/").collect(Collectors.joining());
        return new S3Location(bucket, prefix);
    }

    String key(String name) throws IOException {
        return prefix + StoredNameRules.checked(name);
    }

    String shown(String name) {
        return (SCHEME + bucket + "/" + prefix + name).replaceAll("/$", "");
    }
}
