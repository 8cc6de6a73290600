package io.hadron.operations.backup.store;

import io.hadron.operations.backup.store.S3Http.Answer;
import io.hadron.operations.backup.store.S3Request.Body;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store in an S3 bucket. */
final class S3Store implements BackupStore {
    /** Tells a repeated upload whose answer was lost from the upload of another writer. */
    private static final String UPLOAD_ID = "x-amz-meta-upload";

    private final S3Place place;
    private final S3Http http;
    private final S3Times times;
    private final Path temporary;
    private final Consumer<String> say;
    private volatile @Nullable S3Lease lease;

    S3Store(S3Place place, Map<String, String> environment, S3Times times, Consumer<String> say) {
        this.place = place;
        this.http = new S3Http(environment, times, say);
        this.times = times;
        this.temporary =
                Path.of(
                        environment.getOrDefault(
                                "TMPDIR", System.getProperty("java.io.tmpdir", "/tmp")));
        this.say = say;
    }

    @Override
    public String location() {
        return place.shown("");
    }

    @Override
    public List<Entry> list() throws IOException {
        List<Entry> entries = new ArrayList<>();
        String token = "";
        while (true) {
            Answer answer =
                    http.send(
                                    new S3Request(
                                            "list " + location(),
                                            "GET",
                                            place.listing(token),
                                            Map.of(),
                                            Body.NONE))
                            .ok();
            S3Xml page = answer.xml();
            boolean more = page.first("IsTruncated").equals("true");
            String next = page.first("NextContinuationToken");
            if (!collect(page, entries) || (more && (next.isEmpty() || next.equals(token)))) {
                throw answer.failure("the answer is not a listing of S3; check the endpoint");
            }
            StoreNames.checkCount(entries.size(), location());
            if (!more) {
                entries.sort(Comparator.comparing(Entry::name));
                return entries;
            }
            token = next;
        }
    }

    /** Returns false for a malformed page. */
    private boolean collect(S3Xml page, List<Entry> entries) {
        List<String> keys = page.all("Key");
        List<String> sizes = page.all("Size");
        if (page.all("ListBucketResult").isEmpty() || keys.size() != sizes.size()) {
            return false;
        }
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            if (!key.startsWith(place.prefix()) || !sizes.get(i).matches("\\d{1,18}")) {
                return false;
            }
            String name = key.substring(place.prefix().length());
            // Consoles store a folder as an empty object.
            if (!key.endsWith("/") && !name.equals(StoreNames.LOCK)) {
                entries.add(new Entry(name, Long.parseLong(sizes.get(i))));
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
                        if (part.position() == S3Http.MAX_ANSWER) {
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
        long last = position + Math.clamp(length, 1, S3Http.MAX_ANSWER) - 1;
        Answer answer =
                send(
                        "read",
                        "GET",
                        name,
                        Map.of("range", "bytes=" + position + "-" + last),
                        Body.NONE);
        if (answer.isAbsent()) {
            throw new Missing(place.shown(name));
        }
        if (answer.status() == 416) {
            return ByteBuffer.allocate(0);
        }
        if (answer.ok().status() != 206 && position > 0) {
            throw answer.failure("the server ignores the Range header");
        }
        return answer.body();
    }

    @Override
    public Upload create(String name) throws IOException {
        StoreNames.checked(name);
        return new S3Upload(temporary, body -> putNew(name, body));
    }

    private void putNew(String name, Body body) throws IOException {
        confirmLock();
        String id = UUID.randomUUID().toString();
        Answer answer =
                send("write", "PUT", name, Map.of("if-none-match", "*", UPLOAD_ID, id), body);
        if (answer.status() != 412) {
            answer.ok();
        } else if (!send("write", "HEAD", name, Map.of(), Body.NONE)
                .ok()
                .header(UPLOAD_ID)
                .equals(id)) {
            throw new Taken(place.shown(name) + " exists already");
        }
    }

    @Override
    public void delete(String name) throws IOException {
        confirmLock();
        Answer answer = send("delete", "DELETE", name, Map.of(), Body.NONE);
        if (!answer.isAbsent()) {
            answer.ok();
        }
    }

    private Answer send(
            String verb, String method, String name, Map<String, String> headers, Body body)
            throws IOException {
        return http.send(
                new S3Request(
                        verb + " " + place.shown(name), method, place.url(name), headers, body));
    }

    @Override
    public synchronized void lock() throws IOException {
        if (lease == null) {
            // The listing proves that the server speaks S3.
            list();
            S3Lease wanted = new S3Lease(http, place, times.lease());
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
        http.close();
    }
}
