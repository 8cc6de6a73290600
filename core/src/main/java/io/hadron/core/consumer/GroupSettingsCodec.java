package io.hadron.core.consumer;

import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.OnFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Encodes group settings as part of entries and snapshots. */
final class GroupSettingsCodec {

    private GroupSettingsCodec() {}

    /**
     * Writes the settings. Only the newer formats are {@code ordered}: they end with the ordering.
     */
    static void write(GroupSettings settings, boolean ordered, ByteWriter out) {
        out.writeNumber(settings.maxInFlight());
        out.writeNumber(settings.maxDeliveries());
        out.writeNumber(settings.backoff().from().toMillis());
        out.writeNumber(settings.backoff().to().toMillis());
        out.writeTarget(settings.deadLetter());
        out.writeNumber(settings.ackTimeoutMs());
        out.writeNumber(settings.maxOutstanding());
        if (ordered) {
            out.writeByte(
                    switch (settings.byKey()) {
                        case null -> 0;
                        case HOLD -> 1;
                        case SKIP -> 2;
                        case DEAD_LETTER -> 3;
                    });
        }
    }

    static GroupSettings read(ByteReader in, boolean ordered) {
        return new GroupSettings(
                in.readInt(),
                in.readInt(),
                new Backoff(Duration.ofMillis(in.readNumber()), Duration.ofMillis(in.readNumber())),
                in.readTarget(),
                in.readNumber(),
                in.readInt(),
                ordered ? byKey(in.readByte()) : null);
    }

    private static @Nullable OnFailure byKey(int code) {
        return switch (code) {
            case 0 -> null;
            case 1 -> OnFailure.HOLD;
            case 2 -> OnFailure.SKIP;
            case 3 -> OnFailure.DEAD_LETTER;
            default -> throw new MalformedConsumerDataException("unknown ordering " + code);
        };
    }
}
