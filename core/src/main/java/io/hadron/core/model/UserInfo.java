package io.hadron.core.model;

import java.util.List;

/**
 * A person with a password. Times are milliseconds since 1970.
 *
 * @param id never reused: a later user of the same name has another one
 * @param revision 1 at creation; each new password adds 1
 * @param createdBy the id of the caller that made the user
 */
public record UserInfo(
        long id,
        long revision,
        String name,
        PasswordHash password,
        List<String> roles,
        String createdBy,
        long createdMs,
        long changedMs) {
    public UserInfo {
        roles = List.copyOf(roles);
    }

    public ObjectRef ref() {
        return ObjectRef.of(Kind.USER, name);
    }

    public UserInfo withPassword(PasswordHash next, long timeMs) {
        return new UserInfo(id, revision + 1, name, next, roles, createdBy, createdMs, timeMs);
    }
}
