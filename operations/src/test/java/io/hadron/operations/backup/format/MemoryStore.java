package io.hadron.operations.backup.format;

import io.hadron.objectstore.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A store in memory, whose process can die after any change. */
public final class MemoryStore implements ObjectStore {
    public final NavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();
    public volatile Predicate<String> isUnreadable = _ -> false;
    final AtomicInteger reads = new AtomicInteger();
    final AtomicInteger changesLeft = new AtomicInteger(Integer.MAX_VALUE);

    public static MemoryStore copyOf(ObjectStore other) {
        MemoryStore copy = new MemoryStore();
        StoreCalls.run(() -> {
            for (Entry file : other.list()) {
                try (InputStream in = other.read(file.name(), 0, file.size())) {
                    copy.files.put(file.name(), in.readAllBytes());
                }
            }
        });
        return copy;
    }

    public byte[] bytes(String name) {
        return Objects.requireNonNull(files.get(name));
    }

    @Override
    public String location() {
        return "memory";
    }

    @Override
    public List<Entry> list() {
        return files.entrySet().stream()
                .map(file -> new Entry(file.getKey(), file.getValue().length))
                .toList();
    }

    @Override
    public InputStream read(String name, long position, long length) throws Missing {
        reads.incrementAndGet();
        byte[] bytes = isUnreadable.test(name) ? null : files.get(name);
        if (bytes == null) {
            throw new Missing(name);
        }
        return new ByteArrayInputStream(bytes, (int) position, (int) length);
    }

    @Override
    public Upload create(String name) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return new Upload() {
            @Override
            public void write(ByteBuffer bytes) {
                byte[] copy = new byte[bytes.remaining()];
                bytes.get(copy);
                out.writeBytes(copy);
            }

            @Override
            public void commit() throws IOException {
                change();
                if (files.putIfAbsent(name, out.toByteArray()) != null) {
                    throw new Taken(name);
                }
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void delete(String name) throws IOException {
        change();
        files.remove(name);
    }

    private void change() throws IOException {
        if (changesLeft.getAndDecrement() <= 0) {
            throw new IOException("killed");
        }
    }

    @Override
    public void lock() {}

    @Override
    public void close() {}
}
