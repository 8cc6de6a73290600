package io.hadron.client.internal.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.proto.batch.RecordHeader;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a key that was given as the type of a CloudEvent. Only the first events are examined.
 * Thread-safe.
 */
final class MistakenType {
    private static final int EXAMINED = 200;
    private static final int MANY_TYPES = 50;
    private static final int HEAD_BYTES = 64;
    private static final Pattern JSON_START =
            Pattern.compile("(?s)\\s*([{\\[\"].*|true|false|null|[-+.eE0-9]*)\\s*");

    private final Set<String> types = ConcurrentHashMap.newKeySet();
    private final AtomicInteger left = new AtomicInteger(EXAMINED);

    /** Returns true at most once. */
    boolean isLikely(Event event, List<RecordHeader> headers) {
        String type = event.type();
        if (type == null || event.key() != null || left.get() <= 0 || left.decrementAndGet() <= 0) {
            return false;
        }
        types.add(type);
        return (types.size() > MANY_TYPES || isFalseJson(event.value(), headers))
                && left.getAndSet(0) > 0;
    }

    private static boolean isFalseJson(byte @Nullable [] value, List<RecordHeader> headers) {
        byte[] json = "application/json".getBytes(UTF_8);
        return value != null
                && headers.stream()
                        .anyMatch(header ->
                                header.key().equals("content-type")
                                        && Arrays.equals(header.value(), json))
                && !JSON_START
                        .matcher(new String(value, 0, Math.min(value.length, HEAD_BYTES), UTF_8))
                        .matches();
    }
}
