package io.hadron.worker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Polls a URL. The checkpoint is the hash of the last answer, so only a changed answer becomes a
 * record.
 */
final class HttpSource implements Source {
    private final Endpoint endpoint;
    private final Duration poll;
    private final byte[] key;

    HttpSource(Context context) {
        poll = context.config().duration("poll", Duration.ofSeconds(10));
        // One key keeps the answers in order.
        key = context.name().getBytes(UTF_8);
        endpoint = new Endpoint(context, "GET");
    }

    @Override
    public void list(Splits found) {
        found.add(Split.endless("poll"));
    }

    @Override
    public Next read(Split split, byte[] checkpoint, Emitter out) throws Exception {
        Answer answer = endpoint.call("", ByteBuffer.allocate(0), out.maxRecordSize());
        if (!answer.isSuccess()) {
            throw answer.failure(endpoint.address());
        }
        Event record = endpoint.record(key, answer, out.maxRecordSize());
        byte[] hash =
                HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(record.value()))
                        .getBytes(UTF_8);
        if (!Arrays.equals(hash, checkpoint)) {
            out.emit(record);
        }
        return Next.again(hash, poll);
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
