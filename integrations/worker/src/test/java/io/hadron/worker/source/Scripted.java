package io.hadron.worker.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import io.hadron.worker.TestCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** A source whose splits have as many records as their data says, one for each read. */
final class Scripted implements SourceFactory, Source {
    /** Runs within a read, after its record was emitted. */
    interface Hook {
        void reached(String record) throws Exception;
    }

    final List<Split> splits = new CopyOnWriteArrayList<>();
    final AtomicInteger listings = new AtomicInteger();
    volatile Hook onRead = _ -> {};
    volatile Hook onEnd = _ -> {};
    volatile Runnable onList = () -> {};

    void files(int count, int records) {
        splits.addAll(
                IntStream.range(0, count)
                        .mapToObj(i -> Split.of("f" + i, "" + records, 1))
                        .toList());
    }

    void shard(String id, int records, String... parents) {
        splits.add(new Split(id, "" + records, Split.ENDLESS, List.of(parents)));
    }

    List<String> records() {
        return splits.stream()
                .flatMap(split ->
                        IntStream.range(0, Integer.parseInt(split.data()))
                                .mapToObj(i -> split.id() + ":" + i))
                .toList();
    }

    void awaitListings(int more) {
        int wanted = listings.get() + more;
        TestCluster.await("further listings", () -> listings.get() >= wanted);
    }

    @Override
    public String name() {
        return "scripted";
    }

    @Override
    public Source open(Context context) {
        return this;
    }

    @Override
    public void list(Splits found) {
        listings.incrementAndGet();
        onList.run();
        splits.forEach(found::add);
    }

    @Override
    public Next read(Split split, byte[] checkpoint, Emitter out) throws Exception {
        int at = checkpoint.length == 0 ? 0 : Integer.parseInt(new String(checkpoint, UTF_8));
        int count = Integer.parseInt(split.data());
        if (at < count) {
            out.emit(Event.record(split.id(), split.id() + ":" + at));
            onRead.reached(split.id() + ":" + at);
        }
        return at + 1 >= count ? Next.done() : Next.again(Integer.toString(at + 1).getBytes(UTF_8));
    }

    @Override
    public void committed(Split split, Next next) throws Exception {
        if (next.isDone()) {
            onEnd.reached(split.id());
        }
    }
}
