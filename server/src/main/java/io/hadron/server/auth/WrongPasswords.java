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
 * passwords of others between logins. Thread-safe.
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
    private final SequencedMap<String, Attempts> byAddress = new LinkedHashMap<>();

    WrongPasswords(LongSupplier steadyMs) {
        this.steadyMs = steadyMs;
    }

    /**
     * Gives an attempt its turn. Returns the delay, or nothing if too many attempts of the address
     * wait.
     */
    synchronized OptionalLong delayMs(String host) {
        long now = steadyMs.getAsLong();
        Attempts attempts = recent(key(host), now);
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

    synchronized void count(String host) {
        long now = steadyMs.getAsLong();
        String key = key(host);
        Attempts attempts = recent(key, now);
        attempts.wrong++;
        attempts.lastWrongMs = now;
        byAddress.putLast(key, attempts);
        if (byAddress.size() > MAX_ADDRESSES) {
            byAddress.pollFirstEntry();
        }
    }

    private Attempts recent(String key, long now) {
        Attempts known = byAddress.get(key);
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
