package io.hadron.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.tier.TierBucket.Answer;
import io.hadron.control.tier.TierBucket.Content;
import io.hadron.control.tier.TierBucket.Done;
import io.hadron.control.tier.TierBucket.Entry;
import io.hadron.control.tier.TierBucket.Failed;
import io.hadron.control.tier.TierBucket.Parts;
import io.hadron.core.model.DataSize;
import io.hadron.server.config.TierConfig;
import io.hadron.server.fixture.InProcessBroker;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Waits for the answers of a bucket. */
record BlockingBucket(StoreBucket bucket) implements AutoCloseable {
    /** Content in parts of an odd size. */
    record Bytes(ByteBuffer bytes, long size) implements Content {
        Bytes(byte[] bytes) {
            this(ByteBuffer.wrap(bytes), bytes.length);
        }

        @Override
        public Parts open() {
            ByteBuffer rest = bytes.duplicate();
            return () -> {
                assertThat(Thread.currentThread().isVirtual()).isFalse();
                ByteBuffer part = rest.slice(rest.position(), Math.min(100_003, rest.remaining()));
                rest.position(rest.position() + part.remaining());
                return part.hasRemaining() ? part : null;
            };
        }
    }

    static BlockingBucket open(
            String url, String endpoint, Path credentials, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        environment.put("HOME", "/nonexistent");
        var config =
                new TierConfig(
                        url,
                        endpoint,
                        "",
                        credentials,
                        DataSize.ofMib(100),
                        DataSize.ofMib(64),
                        Duration.ZERO);
        return new BlockingBucket(Buckets.open(config, environment, InProcessBroker.PATIENCE));
    }

    static <T> T value(Answer<T> answer) {
        assertThat(answer).isInstanceOf(Done.class);
        return ((Done<T>) answer).value();
    }

    static String failure(Answer<?> answer) {
        assertThat(answer).isInstanceOf(Failed.class);
        return ((Failed<?>) answer).what();
    }

    private static <T> Answer<T> ask(Consumer<Consumer<Answer<T>>> request) {
        var answer = new CompletableFuture<Answer<T>>();
        request.accept(answer::complete);
        return answer.orTimeout(5, TimeUnit.MINUTES).join();
    }

    Answer<Boolean> put(String name, Content content) {
        return ask(then -> bucket.put(name, content, then));
    }

    Answer<Boolean> put(String name) {
        return put(name, new Bytes(name.getBytes(UTF_8)));
    }

    Answer<Integer> get(String name, long position, ByteBuffer into) {
        return ask(then -> bucket.get(name, position, into, then));
    }

    Answer<Integer> get(String name) {
        return get(name, 0, ByteBuffer.allocate(100));
    }

    Answer<List<Entry>> list(String folder, String after, int limit) {
        return ask(then -> bucket.list(folder, after, limit, then));
    }

    Answer<String> delete(String name) {
        return ask(then -> bucket.delete(name, then));
    }

    @Override
    public void close() {
        bucket.close();
    }
}
