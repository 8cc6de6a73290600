package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry.ReturnCause;
import io.hadron.core.consumer.model.ConsumerEntry.SettledKind;
import io.hadron.core.consumer.model.DeadLetterOrigin;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.Ending;

/** Converts stored codes to enum constants. */
final class Codes {

    private Codes() {}

    static SettledKind settledKind(int code) {
        for (SettledKind kind : SettledKind.values()) {
            if (kind.code() == code) {
                return kind;
            }
        }
        throw unknown("settlement", code);
    }

    static ReturnCause returnCause(int code) {
        for (ReturnCause cause : ReturnCause.values()) {
            if (cause.code() == code) {
                return cause;
            }
        }
        throw unknown("return cause", code);
    }

    static DeadLetterOrigin.Cause deadLetterCause(int code) {
        for (DeadLetterOrigin.Cause cause : DeadLetterOrigin.Cause.values()) {
            if (cause.code() == code) {
                return cause;
            }
        }
        throw unknown("dead-letter cause", code);
    }

    static Ending ending(int code) {
        Ending ending = Ending.of(code);
        if (ending == null) {
            throw unknown("ending of a transaction", code);
        }
        return ending;
    }

    private static MalformedConsumerDataException unknown(String what, int code) {
        return new MalformedConsumerDataException(what + " with the unknown code " + code);
    }
}
