package io.hadron.aws;

import io.hadron.plugin.Context;
import io.hadron.plugin.Unusable;
import java.util.List;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A folder in a bucket, with its client.
 *
 * @param prefix empty, or ends with a slash
 */
record Bucket(String name, String prefix, S3Client client, AwsCalls calls) {
    /** The SDK derives a host from an ARN, and from the names with these endings. */
    private static final Pattern NAME =
            Pattern.compile("(?!.*--\\w+-s3$)[A-Za-z0-9][\\w.-]{2,254}");

    static Bucket open(Context context) {
        String name = context.config().text("bucket");
        if (!NAME.matcher(name).matches()) {
            throw new Unusable(
                    "config.bucket is '"
                            + name
                            + "'. Use the plain name of a general purpose bucket, and put a folder into config.path.");
        }
        String prefix = prefix(context.config().text("path", ""));
        S3Client client =
                AwsAccount.client(
                        context,
                        S3Client.builder()
                                .forcePathStyle(AwsAccount.hasEndpoint(context))
                                // Other stores refuse the checksums, or store the chunks' frames as
                                // content.
                                .requestChecksumCalculation(
                                        RequestChecksumCalculation.WHEN_REQUIRED)
                                .responseChecksumValidation(
                                        ResponseChecksumValidation.WHEN_REQUIRED)
                                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)));
        return new Bucket(name, prefix, client, new AwsCalls(context, "the bucket " + name));
    }

    private static String prefix(String path) {
        String folder = path.replaceAll("^\\.?(/+|$)|/+$", "");
        if (List.of(folder.split("/")).contains("..")) {
            throw new Unusable("config.path contains '..'. Name a folder of the bucket.");
        }
        return folder.isEmpty() ? "" : folder + "/";
    }
}
