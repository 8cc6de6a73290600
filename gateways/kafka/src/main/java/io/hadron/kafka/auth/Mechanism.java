package io.hadron.kafka.auth;

import io.hadron.proto.Scram;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The offered SASL mechanisms. Each proves one token, which alone names the caller. */
enum Mechanism {
    /** RFC 4616. The password is the token, and the user is any text. */
    PLAIN,
    /** RFC 7628. Extensions are ignored. */
    OAUTHBEARER,
    /** RFC 7677. The user is the name of the token, and the password is the token. */
    SCRAM_SHA_256,
    SCRAM_SHA_512;

    static final List<String> NAMES = Stream.of(values()).map(Mechanism::saslName).toList();

    private static final Pattern BEARER =
            Pattern.compile("\\x01auth=(?i:bearer) ++([^\\x01]++)\\x01");

    /** A client sends "y" if it could bind the channel, and sees that the server cannot. */
    private static final Pattern HEADER = Pattern.compile("[ny],(?:a=([^,\\x01]*+))?,\\x01");

    static Mechanism named(String saslName) {
        return valueOf(saslName.replace('-', '_'));
    }

    String saslName() {
        return name().replace('_', '-');
    }

    /** Returns null for a mechanism that sends the token itself. */
    @Nullable Scram scram() {
        return switch (this) {
            case SCRAM_SHA_256 -> Scram.SHA_256;
            case SCRAM_SHA_512 -> Scram.SHA_512;
            case PLAIN, OAUTHBEARER -> null;
        };
    }

    /** Returns the caller that the client asks to be; empty = the caller of its token. */
    String actsAs(byte[] message) {
        Matcher header = HEADER.matcher(new String(message, StandardCharsets.UTF_8));
        return this == OAUTHBEARER && header.lookingAt() && header.group(1) != null
                ? header.group(1).replace("=2C", ",").replace("=3D", "=")
                : "";
    }

    /** Returns the token in the client's message, or null if the message is malformed. */
    @Nullable String tokenIn(byte[] message) {
        String text = new String(message, StandardCharsets.UTF_8);
        return switch (this) {
            case PLAIN -> password(text);
            case OAUTHBEARER -> bearer(text);
            case SCRAM_SHA_256, SCRAM_SHA_512 -> null;
        };
    }

    private static @Nullable String password(String text) {
        String[] parts = text.split("\0", 4);
        if (parts.length != 3 || parts[1].isEmpty() || parts[2].isEmpty()) {
            return null;
        }
        boolean actsAsItself = parts[0].isEmpty() || parts[0].equals(parts[1]);
        return actsAsItself ? parts[2] : null;
    }

    private static @Nullable String bearer(String text) {
        Matcher token = BEARER.matcher(text);
        return HEADER.matcher(text).lookingAt() && text.endsWith("\1\1") && token.find()
                ? token.group(1)
                : null;
    }
}
