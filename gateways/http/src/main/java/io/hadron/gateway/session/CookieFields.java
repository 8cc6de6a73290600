package io.hadron.gateway.session;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Packs texts into the characters that a cookie may have. */
final class CookieFields {
    private CookieFields() {}

    static String pack(String... fields) {
        return Stream.of(fields)
                .map(field -> field.getBytes(StandardCharsets.UTF_8))
                .map(Base64.getUrlEncoder().withoutPadding()::encodeToString)
                .collect(Collectors.joining("."));
    }

    /** Returns no fields if the value is malformed. */
    static List<String> unpack(String value, int count) {
        String[] fields = value.split("\\.", -1);
        try {
            return fields.length != count
                    ? List.of()
                    : Stream.of(fields)
                            .map(Base64.getUrlDecoder()::decode)
                            .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                            .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }
}
