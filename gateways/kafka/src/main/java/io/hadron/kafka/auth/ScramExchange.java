package io.hadron.kafka.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.hadron.proto.Scram;
import io.hadron.server.auth.ScramClaim;
import java.util.Base64;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The four messages of one login by SCRAM (RFC 5802), without channel binding. */
final class ScramExchange {
    private static final int MAX_BYTES = 2048;

    private static final Pattern FIRST =
            Pattern.compile(
                    "(?<header>[ny],(?:a=(?<actsAs>[^,]*+))?,)"
                            + "(?<bare>n=(?<name>[^,]++),r=(?<nonce>[^,]++).*+)");
    private static final Pattern LAST =
            Pattern.compile(
                    "(?<signed>c=(?<header>[^,]++),r=(?<nonce>[^,]++).*),p=(?<proof>[^,]++)");

    private final Scram algorithm;
    private final Matcher first;
    private final String nonce;

    private ScramExchange(Scram algorithm, Matcher first) {
        this.algorithm = algorithm;
        this.first = first;
        this.nonce = first.group("nonce") + UUID.randomUUID();
    }

    /** Reads the client's first message. Returns null if it is malformed. */
    static @Nullable ScramExchange begin(Scram algorithm, byte[] message) {
        Matcher first = match(FIRST, message);
        return first == null ? null : new ScramExchange(algorithm, first);
    }

    String challenge() {
        String salt = base64(Scram.salt(first.group("name")));
        return "r=" + nonce + ",s=" + salt + ",i=" + Scram.ITERATIONS;
    }

    /** Returns the caller that the client asks to be; empty = the caller of its token. */
    String actsAs() {
        return first.group("actsAs") == null ? "" : first.group("actsAs");
    }

    /** Reads the client's last message. Returns null unless it answers this challenge. */
    @Nullable ScramClaim claimIn(byte[] message) {
        Matcher last = match(LAST, message);
        // Before version 2.6.1, librdkafka puts its own nonce in front once more.
        if (last == null
                || !last.group("nonce").endsWith(nonce)
                || !last.group("header").equals(base64(first.group("header").getBytes(UTF_8)))) {
            return null;
        }
        try {
            return new ScramClaim(
                    algorithm,
                    first.group("name"),
                    String.join(",", first.group("bare"), challenge(), last.group("signed")),
                    ByteString.copyFrom(Base64.getDecoder().decode(last.group("proof"))));
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    static String confirmation(byte[] signature) {
        return "v=" + base64(signature);
    }

    private static @Nullable Matcher match(Pattern pattern, byte[] message) {
        Matcher matcher = pattern.matcher(new String(message, UTF_8));
        return message.length <= MAX_BYTES && matcher.matches() ? matcher : null;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
