package io.hadron.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A store in an S3 bucket. */
public final class S3ObjectStore implements ObjectStore {
    public static final String SCHEME = S3Location.SCHEME;

    /** Tells a repeated upload whose answer was lost from the upload of another writer. */
    private static final String UPLOAD_ID = "upload";

    private final S3Location place;
    private final S3RetryingClient calls;
    private final S3Timeouts times;
    private final Path temporary;
    private final Consumer<String> say;
    private volatile @Nullable S3Lease lease;

    S3ObjectStore(S3Location place, AwsSettings settings, S3Timeouts times, Consumer<String> say)
            throws InterruptedIOException {
        this.place = place;
        this.calls = S3RetryingClient.open(settings, times, say);
        this.times = times;
        this.temporary =
                settings.path("TMPDIR")
                        .orElse(Path.of(System.getProperty("java.io.tmpdir", "/tmp")));
        this.say = say;
    }

    /**
     * Checks the settings of {@code s3://bucket/prefix}, without a request.
     *
     * @param environment the source of the {@code AWS_} variables
     * @param say receives a line for each long wait
     */
    public static S3ObjectStore open(
            String url,
            @Nullable String endpoint,
            Map<String, String> environment,
            Consumer<String> say)
            throws InterruptedIOException {
        return new S3ObjectStore(
                S3Location.of(url), new AwsSettings(environment, endpoint), S3Timeouts.USUAL, say);
    }

    @Override
    public String location() {
        return place.shown("");
    }

    @Override
    public List<Entry> list() throws IOException {
        return list("", "", Integer.MAX_VALUE);
    }

    /** Lists a page, as {@link SharedStore#list} does. */
    List<Entry> list(String folder, String after, int limit) throws IOException {
        List<Entry> entries = new ArrayList<>();
        String token = "";
        while (true) {
            ListObjectsV2Request request =
                    ListObjectsV2Request.builder()
                            .bucket(place.bucket())
                            .prefix(place.prefix() + folder)
                            .startAfter(after.compareTo(folder) > 0 ? place.prefix() + after : null)
                            .maxKeys(limit < MAX_FILES ? limit - entries.size() : null)
                            .continuationToken(token.isEmpty() ? null : token)
                            .build();
            ListObjectsV2Response page =
                    calls.call("list " + location(), s3 -> s3.listObjectsV2(request));
            boolean more = Objects.requireNonNullElse(page.isTruncated(), false);
            String next = Objects.toString(page.nextContinuationToken(), "");
            if (!collect(page, folder, after, entries)
                    || (more && (next.isEmpty() || next.equals(token)))) {
                throw new IOException(
                        "cannot list "
                                + location()
                                + ": the answer is not a listing of S3; check the endpoint");
            }
            StoredNameRules.checkCount(entries.size(), location());
            if (!more || entries.size() >= limit) {
                entries.sort(Comparator.comparing(Entry::name));
                return entries.subList(0, Math.min(limit, entries.size()));
            }
            token = next;
        }
    }

    /** Returns false for a malformed page. */
    private boolean collect(
            ListObjectsV2Response page, String folder, String after, List<Entry> entries) {
        // The SDK reads any XML, such as a web page, as an empty listing.
        if (page.isTruncated() == null && page.name() == null && page.contents().isEmpty()) {
            return false;
        }
        for (S3Object object : page.contents()) {
            String key = object.key();
            if (key == null
                    || !key.startsWith(place.prefix() + folder)
                    || object.size() == null
                    || object.size() < 0) {
                return false;
            }
            String name = key.substring(place.prefix().length());
            // Consoles store a folder as an empty object.
            if (!key.endsWith("/")
                    && !name.equals(StoredNameRules.LOCK)
                    && name.compareTo(after) > 0) {
                entries.add(new Entry(name, object.size()));
            }
        }
        return true;
    }

    @Override
    public InputStream read(String name, long position, long length) throws IOException {
        ByteBuffer first = part(name, position, length);
        RangeStream.Source source =
                new RangeStream.Source() {
                    private ByteBuffer part = first;

                    @Override
                    public int read(ByteBuffer into, long at) throws IOException {
                        if (part.position() == S3Transport.MAX_ANSWER) {
                            part = part(name, at, length - (at - position));
                        }
                        int count = Math.min(into.remaining(), part.remaining());
                        into.put(part.slice(part.position(), count));
                        part.position(part.position() + count);
                        return count == 0 ? -1 : count;
                    }
                };
        return new RangeStream(source, position, length);
    }

    private ByteBuffer part(String name, long position, long length) throws IOException {
        long last = position + Math.clamp(length, 1, S3Transport.MAX_ANSWER) - 1;
        GetObjectRequest request =
                GetObjectRequest.builder()
                        .bucket(place.bucket())
                        .key(place.key(name))
                        .range("bytes=" + position + "-" + last)
                        .build();
        try {
            var answer =
                    calls.call("read " + place.shown(name), s3 -> s3.getObjectAsBytes(request));
            if (answer.response().sdkHttpResponse().statusCode() != 206 && position > 0) {
                throw new IOException(
                        "cannot read "
                                + place.shown(name)
                                + ": the server ignores the Range header");
            }
            return answer.asByteBuffer();
        } catch (S3Failure e) {
            if (e.status() == 416) {
                return ByteBuffer.allocate(0);
            }
            throw e.isAbsent() ? new Missing(place.shown(name)) : e;
        }
    }

    /** Reads a range with one request, as {@link SharedStore#read} does. */
    int read(String name, S3Range range) throws IOException {
        GetObjectRequest request =
                GetObjectRequest.builder()
                        .bucket(place.bucket())
                        .key(place.key(name))
                        .range(range.header())
                        .build();
        try {
            return calls.call(
                    "read " + place.shown(name),
                    s3 -> S3Transport.streaming(() -> s3.getObject(request, range::receive)));
        } catch (S3Failure e) {
            if (e.status() == 416) {
                return 0;
            }
            throw e.isNoSuchKey() ? new Missing(place.shown(name)) : e;
        }
    }

    @Override
    public Upload create(String name) throws IOException {
        StoredNameRules.checked(name);
        return new S3Upload(temporary, body -> putNew(name, body));
    }

    void putNew(String name, S3Body body) throws IOException {
        confirmLock();
        String id = UUID.randomUUID().toString();
        String key = place.key(name);
        String action = "write " + place.shown(name);
        var request =
                PutObjectRequest.builder()
                        .bucket(place.bucket())
                        .key(key)
                        .ifNoneMatch("*")
                        .metadata(Map.of(UPLOAD_ID, id));
        try {
            calls.call(action, s3 -> body.put(s3, request));
        } catch (S3Failure e) {
            if (e.status() != 412) {
                throw e;
            }
            var found =
                    calls.call(
                            action,
                            s3 -> s3.headObject(head -> head.bucket(place.bucket()).key(key)));
            // Stores differ in the case of the header's name.
            if (!found.metadata().containsValue(id)) {
                throw new Taken(place.shown(name) + " exists already");
            }
        }
    }

    @Override
    public void delete(String name) throws IOException {
        confirmLock();
        String key = place.key(name);
        try {
            calls.call(
                    "delete " + place.shown(name),
                    s3 -> s3.deleteObject(request -> request.bucket(place.bucket()).key(key)));
        } catch (S3Failure e) {
            if (!e.isAbsent()) {
                throw e;
            }
        }
    }

    @Override
    public synchronized void lock() throws IOException {
        if (lease == null) {
            // The listing proves that the server speaks S3.
            list();
            S3Lease wanted = new S3Lease(calls, place, times.lease());
            wanted.acquire(say);
            lease = wanted;
        }
        confirmLock();
    }

    private void confirmLock() throws IOException {
        S3Lease held = lease;
        if (held != null) {
            held.confirm();
        }
    }

    @Override
    public void close() {
        S3Lease held = lease;
        if (held != null) {
            held.close();
        }
        calls.close();
    }
}
