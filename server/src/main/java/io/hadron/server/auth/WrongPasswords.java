package io.hadron.server.auth;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Slows down an address after five wrong passwords. The delay comes before the check, so hanging up
 * saves no time. A right password does not reset the count: a user could otherwise guess the
 * passwords of others between logins.
 *
 * <p>The users behind a proxy share an address. So names with five wrong passwords of their own
 * move to a second line of that address, and a script with an old password does not crowd out the
 * others. Thread-safe.
 */
final class WrongPasswords {
    static final int MAX_ADDRESSES = 10_000;
    static final long FORGET_MS = 10 * 60_000;
    private static final int FREE_ATTEMPTS = 5;
    private static final long FIRST_DELAY_MS = 250;
    private static final int DOUBLINGS = 3;
    private static final long MAX_QUEUED_MS = 1_000;
    private static final int IPV6_NETWORK_BYTES = 8;

    private static final class Attempts {
        long wrong;
        long lastWrongMs;
        long lastTurnMs = Long.MIN_VALUE;
    }

    private final LongSupplier steadyMs;
    private final SequencedMap<String, Attempts> byLine = new LinkedHashMap<>();
    private final SequencedMap<String, Attempts> byName = new LinkedHashMap<>();

    WrongPasswords(LongSupplier steadyMs) {
        this.steadyMs = steadyMs;
    }

    /**
     * Gives an attempt its turn. Returns the delay, or nothing if too many attempts of the address
     * wait.
     */
    synchronized OptionalLong delayMs(String host, String user) {
        long now = steadyMs.getAsLong();
        Attempts attempts = recent(byLine, line(host, user, now), now);
        if (attempts.wrong < FREE_ATTEMPTS) {
            return OptionalLong.of(0);
        }
        // Parallel attempts wait for each other.
        long free = Math.max(now, attempts.lastTurnMs);
        if (free - now > MAX_QUEUED_MS) {
            return OptionalLong.empty();
        }
        attempts.lastTurnMs =
                free + (FIRST_DELAY_MS << Math.min(attempts.wrong - FREE_ATTEMPTS, DOUBLINGS));
        return OptionalLong.of(attempts.lastTurnMs - now);
    }

    synchronized void count(String host, String user) {
        long now = steadyMs.getAsLong();
        touch(byLine, line(host, user, now), now).wrong++;
        if (++touch(byName, name(host, user), now).wrong == FREE_ATTEMPTS) {
            Attempts second = touch(byLine, line(host, user, now), now);
            second.wrong = Math.max(second.wrong, FREE_ATTEMPTS);
        }
    }

    private String line(String host, String user, long now) {
        return key(host)
                + (recent(byName, name(host, user), now).wrong < FREE_ATTEMPTS ? "" : " second");
    }

    /** Keeps only a hash: the name may be long, or a password in the wrong field. */
    private static String name(String host, String user) {
        return key(host) + " " + user.hashCode();
    }

    private static Attempts touch(SequencedMap<String, Attempts> table, String key, long now) {
        Attempts attempts = recent(table, key, now);
        attempts.lastWrongMs = now;
        table.putLast(key, attempts);
        if (table.size() > MAX_ADDRESSES) {
            table.pollFirstEntry();
        }
        return attempts;
    }

    private static Attempts recent(SequencedMap<String, Attempts> table, String key, long now) {
        Attempts known = table.get(key);
        return known == null || now - known.lastWrongMs >= FORGET_MS ? new Attempts() : known;
    }

    /** One machine can use a whole IPv6 network, so the network counts as one address. */
    private static String key(String host) {
        try {
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            return HexFormat.of()
                    .formatHex(address, 0, Math.min(address.length, IPV6_NETWORK_BYTES));
        } catch (IllegalArgumentException e) {
            return host;
        }
    }
}
