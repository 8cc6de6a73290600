package io.hadron.operations.backup.store;

import java.net.URI;
import java.util.Base64;
import java.util.Map;

/**
 * A request that may be sent several times.
 *
 * @param action for messages, such as "read s3://bucket/file"
 * @param headers with names in lower case
 */
record S3Request(String action, String method, URI url, Map<String, String> headers, Body body) {
    /** A bucket with Object Lock takes no upload without its MD5. */
    record Body(RangeStream.Source source, long length, String sha256, String md5) {
        static final Body NONE = of(new byte[0]);

        static Body of(byte[] bytes) {
            return new Body(
                    (into, at) -> {
                        int count = into.remaining();
                        into.put(bytes, (int) at, count);
                        return count;
                    },
                    bytes.length,
                    S3Signer.hash(bytes),
                    Base64.getEncoder().encodeToString(S3Signer.digest("MD5").digest(bytes)));
        }
    }
}
