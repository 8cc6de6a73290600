package io.hadron.server.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import io.hadron.core.model.IssuerSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns the claims of a token into a caller with roles. */
final class Claims {
    /** A token is used right after it is made, so an issuer's clock may be this far ahead. */
    private static final Duration EARLY = Duration.ofSeconds(60);

    /** Short, since it prolongs every token. */
    private static final Duration LATE = Duration.ofSeconds(5);

    /** A later expiry is almost surely written in milliseconds. */
    private static final Duration LONGEST_LIFE = Duration.ofDays(200 * 365);

    /** The limit of OpenID Connect. */
    private static final int MAX_SUBJECT = 255;

    /** OAuth writes these lists as one string with spaces. */
    private static final Set<String> SPACED = Set.of("scope", "scp");

    private final JWTClaimsSet claims;

    Claims(JWTClaimsSet claims) {
        this.claims = claims;
    }

    boolean has(String name) {
        return claims.getClaim(name) != null;
    }

    /** Of several documents for one provider, the first by name with the token's audience wins. */
    Map.@Nullable Entry<String, IssuerSpec> issuerAmong(Map<String, IssuerSpec> issuers) {
        Comparator<Map.Entry<String, IssuerSpec>> byAudience =
                Comparator.comparing(entry -> !isFor(entry.getValue()));
        return issuers.entrySet().stream()
                .filter(entry -> entry.getValue().issuer().equals(claims.getIssuer()))
                .min(byAudience.thenComparing(Map.Entry::getKey))
                .orElse(null);
    }

    private boolean isFor(IssuerSpec issuer) {
        return claims.getAudience().contains(issuer.audience());
    }

    /** Call only after the signature was verified: the reasons tell about the Issuer. */
    Verdict judge(String name, IssuerSpec issuer, Instant now) {
        if (!isFor(issuer)) {
            return new Verdict.Refused(
                    "the token's claim 'aud' lacks the spec.audience of its Issuer");
        }
        Instant expires = claims.getExpirationTime().toInstant();
        String clock = "; the node's clock shows " + now.truncatedTo(ChronoUnit.SECONDS);
        if (!now.isBefore(expires.plus(LATE))) {
            return new Verdict.Refused("the token expired at " + expires + clock);
        }
        if (expires.isAfter(now.plus(LONGEST_LIFE))) {
            return new Verdict.Refused(
                    "the token's claim 'exp' is centuries ahead; it must count seconds");
        }
        Instant begins = has("nbf") ? claims.getNotBeforeTime().toInstant() : now;
        if (begins.isAfter(now.plus(EARLY))) {
            return new Verdict.Refused("the token is not valid before " + begins + clock);
        }
        String subject = claims.getSubject();
        if (subject.isBlank()
                || subject.length() > MAX_SUBJECT
                || subject.codePoints().anyMatch(Claims::isUnprintable)) {
            return new Verdict.Refused(
                    "the token's claim 'sub' must have 1 to "
                            + MAX_SUBJECT
                            + " printable characters");
        }
        List<String> roles =
                issuer.roles().stream()
                        .filter(rule -> matches(rule.claim(), rule.value()))
                        .map(IssuerSpec.RoleMapping::role)
                        .distinct()
                        .toList();
        return roles.isEmpty()
                ? new Verdict.Refused(
                        "the token's claims match no entry in spec.roles of the Issuer " + name)
                : new Verdict.Accepted(name, subject, roles, expires.plus(LATE));
    }

    private static boolean isUnprintable(int character) {
        int type = Character.getType(character);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.SURROGATE
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    private boolean matches(String claim, String value) {
        if (claim.isEmpty()) {
            return true;
        }
        Object found = find(claims.getClaims(), claim);
        if (found instanceof String words && SPACED.contains(claim)) {
            found = List.of(words.split(" ", -1));
        }
        return found instanceof List<?> list
                ? list.stream().anyMatch(item -> is(item, value))
                : is(found, value);
    }

    private static boolean is(@Nullable Object found, String value) {
        return (found instanceof String || found instanceof Boolean || found instanceof Long)
                && found.toString().equals(value);
    }

    /** Names may hold dots themselves, as in {@code kubernetes.io.namespace}: the longest wins. */
    private static @Nullable Object find(Map<?, ?> object, String path) {
        if (object.containsKey(path)) {
            return object.get(path);
        }
        for (int dot = path.lastIndexOf('.'); dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            if (object.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                return find(inner, path.substring(dot + 1));
            }
        }
        return null;
    }
}
