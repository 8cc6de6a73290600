package io.hadron.operations.access;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.hadron.client.admin.CallerDescription;
import io.hadron.operations.OneOf;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A caller and its rights.
 *
 * @param caller such as {@code token:ci}, {@code user:ann} or {@code anonymous}
 * @param roles the names of its roles
 * @param expires the end of its token or session; null = never
 * @param session whether its token comes from a login
 * @param mode the node's security mode; {@code mixed} enforces no rights, and {@code open} none for
 *     {@code anonymous}
 * @param documents its roles as YAML documents
 */
public record CallerDetails(
        String caller,
        List<String> roles,
        @Nullable Instant expires,
        boolean session,
        @OneOf({"open", "mixed", "required"}) String mode,
        List<String> documents) {
    public static CallerDetails of(CallerDescription caller) {
        return new CallerDetails(
                caller.id(),
                caller.roles(),
                caller.expires() == null ? null : caller.expires().truncatedTo(SECONDS),
                caller.session(),
                caller.mode(),
                caller.documents());
    }
}
