package io.hadron.operations.group;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.client.admin.GroupInfo;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.deadletter.LetterOwner;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** Joins a group to take one message and settle it. */
public final class NextMessage implements AutoCloseable {
    private final Call call;
    private final String name;
    private final GroupInfo info;
    private final Consumer consumer;
    private final AtomicReference<Throwable> refusal = new AtomicReference<>();
    private boolean settled;

    public NextMessage(Call call, String name) {
        this.call = call;
        this.name = name;
        this.info = call.admin().group(name);
        this.consumer =
                call.client()
                        .subscription(info.namespace() + "/" + info.stream())
                        .group(info.name())
                        .maxInFlight(1)
                        .onError((_, error) -> refusal.set(error))
                        .open();
    }

    public Delivery take(Duration wait) {
        Delivery message = consumer.poll(wait);
        if (message == null) {
            throw new OperationFailure(
                    FailureKind.UNAVAILABLE,
                    "no message came within " + Figures.age(wait.toMillis()),
                    info.paused()
                            ? "the group is paused: hadron group resume " + name
                            : "wait longer with --timeout, or see hadron group describe " + name);
        }
        return message;
    }

    /** Returns a sentence on the result, which holds once {@link #close} has returned. */
    public String settle(Delivery message, Verdict verdict) {
        String result = send(message, verdict);
        settled = true;
        return message.stream() + "/" + message.partition() + "/" + message.offset() + " " + result;
    }

    private String send(Delivery message, Verdict verdict) {
        return switch (verdict) {
            case Verdict.Ack _ -> {
                message.ackAndWait();
                yield "is acked.";
            }
            case Verdict.Nack(Duration delay) -> {
                message.nack(delay);
                yield "is nacked.";
            }
            case Verdict.Reject(String reason) -> {
                boolean kept = LetterOwner.keepsLetters(call, info);
                message.reject(reason);
                yield kept
                        ? "is rejected; see hadron dlq show " + name
                        : "is rejected and dropped: the group has no dead-letter stream.";
            }
            case Verdict.Release _ ->
                    "is back with its group. --ack, --nack or --reject REASON settles it.";
        };
    }

    /** Waits for the group's answer to the verdict, and throws its refusal. */
    @Override
    public void close() {
        consumer.close();
        if (settled && refusal.get() instanceof HadronException refused) {
            throw refused;
        }
    }
}
