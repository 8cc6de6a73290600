package io.hadron.gateway.session;

import io.hadron.gateway.caller.Refusals;
import io.hadron.proto.ErrorCode;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

/** Bounds the logins in progress, which strangers can begin. No address takes all places. */
final class LoginLimit {
    static final int MAX_LOGINS = 64;

    /** All users behind a proxy have one address. */
    static final int MAX_OF_ADDRESS = 32;

    /** One machine can use a whole IPv6 network. */
    private static final int NETWORK_BYTES = 8;

    private final List<String> running = new ArrayList<>();

    /** The place of one login. */
    interface Place extends AutoCloseable {
        @Override
        void close();
    }

    synchronized Place enter(InetAddress client) {
        byte[] address = client.getAddress();
        String network =
                HexFormat.of().formatHex(address, 0, Math.min(address.length, NETWORK_BYTES));
        if (running.size() >= MAX_LOGINS
                || Collections.frequency(running, network) >= MAX_OF_ADDRESS) {
            throw Refusals.of(
                    ErrorCode.OVERLOADED,
                    "too many logins are in progress",
                    "Try again in a few seconds.");
        }
        running.add(network);
        return () -> leave(network);
    }

    private synchronized void leave(String network) {
        running.remove(network);
    }
}
