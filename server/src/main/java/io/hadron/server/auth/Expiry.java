package io.hadron.server.auth;

/**
 * The end of a connection's credentials. It has come when either clock says so: setting the wall
 * clock back gives an open connection no more time.
 */
public final class Expiry {
    private final Clocks clocks;
    private final long expiresMs;
    private final long sinceMs;
    private final long lifetimeMs;

    /**
     * @param expiresMs on the wall clock; 0 = never
     */
    public Expiry(Clocks clocks, long expiresMs) {
        this.clocks = clocks;
        this.expiresMs = expiresMs;
        this.lifetimeMs = expiresMs - clocks.wall().millis();
        this.sinceMs = clocks.steadyMs().getAsLong();
    }

    long wallMs() {
        return expiresMs;
    }

    long steadyMs() {
        return sinceMs + lifetimeMs;
    }

    public boolean hasCome() {
        return expiresMs != 0
                && (clocks.wall().millis() >= expiresMs
                        || clocks.steadyMs().getAsLong() - sinceMs > lifetimeMs);
    }
}
