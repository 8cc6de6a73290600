package io.hadron.operations.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.OperationFailure;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Signs requests with AWS Signature Version 4. */
final class S3Signer {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private final String keyId;
    private final String secret;
    private final @Nullable String session;
    private final String region;

    private S3Signer(String keyId, String secret, @Nullable String session, String region) {
        this.keyId = keyId;
        this.secret = secret;
        this.session = session;
        this.region = region;
    }

    static S3Signer of(Map<String, String> environment) {
        String keyId = S3Place.variable(environment, "AWS_ACCESS_KEY_ID");
        String secret = S3Place.variable(environment, "AWS_SECRET_ACCESS_KEY");
        if (keyId == null || secret == null) {
            throw OperationFailure.usage(
                    "S3 needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
                    "Set both. For a profile or a role: eval \"$(aws configure export-credentials --format env)\"");
        }
        return new S3Signer(
                keyId,
                secret,
                S3Place.variable(environment, "AWS_SESSION_TOKEN"),
                Objects.requireNonNullElse(S3Place.region(environment), "us-east-1"));
    }

    /** Returns all headers to send. Path and query of the request must be in canonical form. */
    Map<String, String> sign(S3Request request, Instant now) {
        URI url = request.url();
        String time = TIME.format(now);
        Map<String, String> headers = new TreeMap<>(request.headers());
        headers.put("host", url.getRawAuthority());
        headers.put("x-amz-content-sha256", request.body().sha256());
        headers.put("x-amz-date", time);
        if (request.method().equals("PUT")) {
            headers.put("content-md5", request.body().md5());
        }
        if (session != null) {
            headers.put("x-amz-security-token", session);
        }
        String names = String.join(";", headers.keySet());
        StringBuilder lines = new StringBuilder();
        headers.forEach((name, value) -> lines.append(name).append(':').append(value).append('\n'));
        String canonical =
                String.join(
                        "\n",
                        request.method(),
                        url.getRawPath(),
                        Objects.requireNonNullElse(url.getRawQuery(), ""),
                        lines,
                        names,
                        request.body().sha256());
        String scope = time.substring(0, 8) + "/" + region + "/s3/aws4_request";
        byte[] key = ("AWS4" + secret).getBytes(UTF_8);
        for (String part : scope.split("/")) {
            key = hmac(key, part);
        }
        byte[] signature =
                hmac(
                        key,
                        String.join("\n", ALGORITHM, time, scope, hash(canonical.getBytes(UTF_8))));
        headers.put(
                "authorization",
                "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(
                                ALGORITHM,
                                keyId,
                                scope,
                                names,
                                HexFormat.of().formatHex(signature)));
        headers.remove("host");
        return headers;
    }

    static String hash(byte[] bytes) {
        return HexFormat.of().formatHex(digest("SHA-256").digest(bytes));
    }

    static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
