package io.hadron.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** A range of an object on its way to a sink. A broken answer must not look like a short file. */
record S3Range(long position, int length, SharedStore.Sink sink) {
    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d{1,18})");

    String header() {
        return "bytes=" + position + "-" + (position + Math.max(length, 1) - 1);
    }

    /** Returns the number of bytes. */
    int receive(GetObjectResponse response, InputStream body) throws IOException {
        int expected = Math.clamp(objectSize(response) - position, 0, length);
        SharedStore.Sink watched =
                (offset, bytes, count) -> {
                    S3CallWatchdog.progressed();
                    sink.write(offset, bytes, count);
                };
        if (RangeStream.copy(body, expected, watched) < expected) {
            throw new IOException("the answer ends early");
        }
        return expected;
    }

    private long objectSize(GetObjectResponse response) throws IOException {
        Matcher range = RANGE.matcher(String.valueOf(response.contentRange()));
        if (range.matches() && Long.parseLong(range.group(1)) == position) {
            return Long.parseLong(range.group(2));
        }
        // Some stores send the whole object for a range that covers it. A proxy's page has no ETag.
        Long size = response.contentLength();
        if (response.contentRange() == null
                && response.eTag() != null
                && size != null
                && (position == 0 || size == 0)) {
            return size;
        }
        throw new IOException("the server ignores the Range header; check the endpoint");
    }
}
