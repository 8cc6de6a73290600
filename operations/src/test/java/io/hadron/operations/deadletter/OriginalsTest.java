package io.hadron.operations.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.ReaderBuilder;
import io.hadron.proto.ErrorCode;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests whether the original of a dead letter is reported as deleted or only as unreachable. */
class OriginalsTest {
    private static final Map<String, String> TRUNCATED =
            Map.of(
                    DeadLetters.PREFIX + "truncated",
                    "true",
                    DeadLetters.STREAM,
                    "shop/orders",
                    DeadLetters.PARTITION,
                    "0",
                    DeadLetters.OFFSET,
                    "7");

    @Test
    void anOriginalWithoutALeaderIsNotGone() {
        assertThatThrownBy(() -> wholeOf(() -> fail(ErrorCode.UNAVAILABLE)))
                .isInstanceOf(HadronException.Unavailable.class);
    }

    @Test
    void anOriginalThatDoesNotComeIsNotGone() {
        assertThatThrownBy(() -> wholeOf(() -> silent(false)))
                .isInstanceOf(HadronException.Unavailable.class);
    }

    @Test
    void anOriginalThatWasDeletedIsGone() {
        assertThat(wholeOf(() -> fail(ErrorCode.OFFSET_OUT_OF_RANGE))).isNull();
        assertThat(wholeOf(() -> silent(true))).isNull();
    }

    @Test
    void theOriginalOfALostLetterIsNotAwaited() {
        Map<String, String> lost = new HashMap<>(TRUNCATED);
        lost.remove(DeadLetters.PREFIX + "truncated");
        lost.put(DeadLetters.PREFIX + "lost", "key compaction");
        assertThat(wholeOf(lost, () -> silent(false))).isNull();
    }

    private static Message wholeOf(Supplier<Reader> open) {
        return wholeOf(TRUNCATED, open);
    }

    private static Message wholeOf(Map<String, String> headers, Supplier<Reader> open) {
        ReaderBuilder builder =
                a(
                        ReaderBuilder.class,
                        (self, method, arguments) ->
                                method.getName().equals("open") ? open.get() : self);
        HadronClient client = a(HadronClient.class, (self, method, arguments) -> builder);
        Message letter =
                a(
                        Message.class,
                        (self, method, arguments) ->
                                method.getName().equals("header")
                                        ? headers.get(String.valueOf(arguments[0]))
                                        : null);
        return new Originals(client, Allowance.unlimited()).wholeOf(letter);
    }

    private static Reader fail(ErrorCode code) {
        throw HadronException.of(Fault.of(code, "it can not be read"));
    }

    /** Returns a reader that returns no records. */
    private static Reader silent(boolean caughtUp) {
        return a(
                Reader.class,
                (self, method, arguments) -> method.getName().equals("caughtUp") ? caughtUp : null);
    }

    private static <T> T a(Class<T> type, java.lang.reflect.InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
