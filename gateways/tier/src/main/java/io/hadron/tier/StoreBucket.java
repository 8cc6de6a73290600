package io.hadron.tier;

import io.hadron.objectstore.ObjectStore;
import io.hadron.objectstore.SharedStore;
import io.hadron.objectstore.StoreSettingsException;
import io.hadron.server.node.TierService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The bucket of a node, on a store whose calls block. */
final class StoreBucket implements TierService.Bucket {
    private interface Step<T> {
        T run(SharedStore store, Loan loan) throws IOException;
    }

    private final String location;
    private final StoreAccess access;
    private final Requests requests;

    StoreBucket(String location, StoreAccess access, Duration patience) {
        this.location = location;
        this.access = access;
        this.requests = new Requests(location, patience, System::nanoTime);
    }

    @Override
    public String location() {
        return location;
    }

    @Override
    public @Nullable String stall(String folder) {
        return requests.stall(folder);
    }

    @Override
    public void put(String name, Content content, Consumer<Answer<Boolean>> then) {
        Step<Boolean> upload =
                (store, loan) -> {
                    try {
                        store.put(
                                name,
                                content.size(),
                                () -> new ContentStream(content, loan, requests));
                        return true;
                    } catch (ObjectStore.Taken _) {
                        return false;
                    }
                };
        requests.startUpload(name, loan -> answer(upload, loan), then);
    }

    @Override
    public void get(String name, long position, ByteBuffer into, Consumer<Answer<Integer>> then) {
        ByteBuffer target = into.slice();
        start(
                name,
                then,
                (store, loan) -> {
                    SharedStore.Sink sink =
                            (offset, bytes, count) ->
                                    loan.use(() -> target.put(offset, bytes, 0, count));
                    return store.read(name, position, target.remaining(), sink);
                });
    }

    @Override
    public void list(String folder, String after, int limit, Consumer<Answer<List<Entry>>> then) {
        start(
                folder,
                then,
                (store, _) ->
                        store.list(folder, after, limit).stream()
                                .map(file -> new Entry(file.name(), file.size()))
                                .toList());
    }

    @Override
    public void delete(String name, Consumer<Answer<String>> then) {
        start(
                name,
                then,
                (store, _) -> {
                    store.delete(name);
                    return name;
                });
    }

    private <T> void start(String name, Consumer<Answer<T>> then, Step<T> step) {
        requests.start(name, loan -> answer(step, loan), then);
    }

    private <T> Answer<T> answer(Step<T> step, Loan loan) {
        try {
            return new Done<>(step.run(access.store(), loan));
        } catch (ObjectStore.Missing _) {
            return new Missing<>();
        } catch (IOException e) {
            return new Failed<>(access.explain(Objects.toString(e.getMessage(), e.toString())));
        } catch (StoreSettingsException e) {
            return new Failed<>(access.explain(e.getMessage() + ". " + e.advice()));
        }
    }

    @Override
    public void close() {
        requests.close();
    }
}
