package io.hadron.objectstore;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.function.Supplier;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/**
 * The contents of an object, which may be sent several times.
 *
 * @param md5 in Base64. A bucket with Object Lock takes no upload without it
 */
record S3Body(Supplier<RangeStream.Source> readings, long length, String md5) {
    S3Body(RangeStream.Source source, long length, String md5) {
        this(() -> source, length, md5);
    }

    /** Reads the content once for its hash, and again whenever it is sent. */
    static S3Body of(SharedStore.Content content, long length) throws IOException {
        MessageDigest md5 = digest();
        try (InputStream in = new DigestInputStream(content.open(), md5)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return new S3Body(
                () -> inOrder(content.open()),
                length,
                Base64.getEncoder().encodeToString(md5.digest()));
    }

    private static RangeStream.Source inOrder(InputStream in) {
        return (into, _) ->
                in.read(into.array(), into.arrayOffset() + into.position(), into.remaining());
    }

    static S3Body of(byte[] bytes) {
        return new S3Body(
                (into, at) -> {
                    int count = into.remaining();
                    into.put(bytes, (int) at, count);
                    return count;
                },
                bytes.length,
                Base64.getEncoder().encodeToString(digest().digest(bytes)));
    }

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private InputStream open() {
        RangeStream.Source source = readings.get();
        RangeStream.Source watched =
                (into, at) -> {
                    S3CallWatchdog.progressed();
                    return source.read(into, at);
                };
        return new BufferedInputStream(new RangeStream(watched, 0, length), 64 << 10);
    }

    PutObjectResponse put(S3Client client, PutObjectRequest.Builder request) {
        return client.putObject(
                request.contentMD5(md5).build(),
                RequestBody.fromContentProvider(this::open, length, "application/octet-stream"));
    }
}
