package io.hadron.core.model;

import java.util.List;

/**
 * A login. It is valid until it expires or leaves the metadata. Times are milliseconds since 1970.
 */
public record SessionInfo(
        TokenHash hash, SessionOwner owner, List<String> roles, long createdMs, long expiresMs) {
    public SessionInfo {
        roles = List.copyOf(roles);
    }

    public boolean isExpired(long nowMs) {
        return nowMs >= expiresMs;
    }
}
