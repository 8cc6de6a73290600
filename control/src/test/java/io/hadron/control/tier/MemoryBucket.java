package io.hadron.control.tier;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A bucket on the heap. A request takes effect when the executor runs it. */
public class MemoryBucket implements TierBucket {
    public final NavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();

    /** Each request as its verb and name, such as {@code GET a/b}. */
    public final List<String> requests = Collections.synchronizedList(new ArrayList<>());

    /** While this is set, every request fails with it. */
    public volatile String outage;

    private final Executor answers;

    public MemoryBucket(Executor answers) {
        this.answers = answers;
    }

    @Override
    public String location() {
        return "memory";
    }

    @Override
    public void put(String name, Content content, Consumer<Answer<Boolean>> then) {
        answer(
                "PUT " + name,
                then,
                () -> {
                    ByteBuffer file = ByteBuffer.allocate((int) content.size());
                    try {
                        Parts parts = content.open();
                        for (ByteBuffer part = parts.next(); part != null; part = parts.next()) {
                            file.put(part);
                        }
                    } catch (IOException e) {
                        return new Failed<>(e.getMessage());
                    }
                    return file.hasRemaining()
                            ? new Failed<>("the content is too short")
                            : new Done<>(files.putIfAbsent(name, file.array()) == null);
                });
    }

    @Override
    public void get(String name, long position, ByteBuffer into, Consumer<Answer<Integer>> then) {
        answer(
                "GET " + name,
                then,
                () -> {
                    byte[] file = files.get(name);
                    if (file == null) {
                        return new Missing<>();
                    }
                    int start = (int) Math.min(position, file.length);
                    int length = Math.min(into.remaining(), file.length - start);
                    into.put(into.position(), file, start, length);
                    return new Done<>(length);
                });
    }

    @Override
    public void list(String folder, String after, int limit, Consumer<Answer<List<Entry>>> then) {
        answer(
                "LIST " + folder,
                then,
                () ->
                        new Done<>(
                                files.tailMap(after, false).entrySet().stream()
                                        .filter(file -> file.getKey().startsWith(folder))
                                        .limit(limit)
                                        .map(file ->
                                                new Entry(file.getKey(), file.getValue().length))
                                        .toList()));
    }

    @Override
    public void delete(String name, Consumer<Answer<String>> then) {
        answer(
                "DELETE " + name,
                then,
                () -> {
                    files.remove(name);
                    return new Done<>(name);
                });
    }

    private <T> void answer(String request, Consumer<Answer<T>> then, Supplier<Answer<T>> effect) {
        requests.add(request);
        answers.execute(() -> {
            String cause = outage;
            then.accept(cause == null ? effect.get() : new Failed<>(cause));
        });
    }
}
