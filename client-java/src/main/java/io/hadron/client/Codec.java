package io.hadron.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.function.Function;

/** Converts values to the bytes of records, and back. Must be thread-safe. */
public interface Codec<T> {
    /** Returns the bytes of a value. */
    byte[] encode(T value);

    /**
     * Returns the value of these bytes.
     *
     * @throws IllegalArgumentException if they are not such a value
     */
    T decode(byte[] bytes);

    /** Returns a codec of two functions. */
    static <T> Codec<T> of(Function<T, byte[]> encoder, Function<byte[], T> decoder) {
        return new Codec<>() {
            @Override
            public byte[] encode(T value) {
                return encoder.apply(value);
            }

            @Override
            public T decode(byte[] bytes) {
                return decoder.apply(bytes);
            }
        };
    }

    /** Returns the codec of UTF-8 text. It refuses other bytes. */
    static Codec<String> text() {
        return of(
                text -> text.getBytes(UTF_8),
                bytes -> {
                    try {
                        return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
                    } catch (CharacterCodingException e) {
                        throw new IllegalArgumentException("the value is not UTF-8 text", e);
                    }
                });
    }

    /**
     * Returns a JSON codec that ignores unknown fields. It needs {@code jackson-databind} 2 or 3 on
     * the class path.
     *
     * @throws IllegalStateException if Jackson is missing
     */
    static <T> Codec<T> json(Class<T> type) {
        return json(type, JacksonCodec.newMapper());
    }

    /**
     * Returns a JSON codec with your own settings.
     *
     * @param mapper an {@code ObjectMapper} of Jackson 2 or 3
     */
    static <T> Codec<T> json(Class<T> type, Object mapper) {
        return new JacksonCodec<>(type, mapper);
    }

    /**
     * As {@link #json(Class)}, for a generic type. The caller must choose the matching {@code T}.
     */
    static <T> Codec<T> json(Type type) {
        return json(type, JacksonCodec.newMapper());
    }

    /** As {@link #json(Class, Object)}, for a generic type such as {@code Map<String, Order>}. */
    static <T> Codec<T> json(Type type, Object mapper) {
        return new JacksonCodec<>(type, mapper);
    }
}
