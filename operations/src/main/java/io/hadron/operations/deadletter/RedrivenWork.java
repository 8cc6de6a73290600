package io.hadron.operations.deadletter;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.publish.RecordCheck;
import io.hadron.core.model.FeatureLevel;
import io.hadron.operations.Call;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.WorkIds;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Gives redriven records the work ids of their originals, in whichever stream they arrive. */
final class RedrivenWork {
    private static final String ORIGIN = DeadLetters.PREFIX + "origin";
    private static final String WORK = DeadLetters.PREFIX + "work";

    private final Call call;
    private final IntSupplier featureLevel;
    private final Map<String, RecordCheck.Version> streams = new HashMap<>();

    RedrivenWork(Call call, IntSupplier featureLevel) {
        this.call = call;
        this.featureLevel = featureLevel;
    }

    /** Adds the id as the last header. Any later change of the event voids it. */
    Event keep(Event event, Message letter, String stream) {
        UUID work = idOfOriginal(letter);
        // Older nodes would build other idempotency keys from the id than newer ones.
        if (work == null || featureLevel.getAsInt() < FeatureLevel.SAFE_DEFAULTS) {
            return event;
        }
        return streams.computeIfAbsent(
                        stream, name -> ClientTools.of(call.admin()).recordCheck(name).now())
                .stamped(event, work, "");
    }

    private static @Nullable UUID idOfOriginal(Message letter) {
        Map<String, String> own = ownHeaders(letter);
        if (own.containsKey(WORK)) {
            return WorkIds.parse(own.get(WORK));
        }
        try {
            return WorkIds.ofRecord(
                    Long.parseLong(own.getOrDefault(ORIGIN, "0"), 16),
                    Long.parseLong(own.getOrDefault(DeadLetters.PARTITION, "")),
                    Long.parseLong(own.getOrDefault(DeadLetters.OFFSET, "")));
        } catch (NumberFormatException _) {
            return null; // any client can publish to the dead-letter stream
        }
    }

    /** The original may be a dead letter itself. The newest headers begin with the stream's. */
    private static Map<String, String> ownHeaders(Message letter) {
        Map<String, String> own = new HashMap<>();
        for (RecordHeader header : letter.headers().reversed()) {
            if (header.key().equals(DeadLetters.STREAM)) {
                break;
            }
            byte[] value = header.value();
            if (value != null && header.key().startsWith(DeadLetters.PREFIX)) {
                own.put(header.key(), new String(value, StandardCharsets.UTF_8));
            }
        }
        return own;
    }
}
