package io.hadron.core.model;

import io.hadron.core.model.SchemaObject.IssuerInfo;

/**
 * The user, token or issuer of a session, in the revision that the login was checked against.
 *
 * @param subject the {@code sub} of a signed token; empty for a user or token
 */
public record SessionOwner(Kind kind, String name, long id, long revision, String subject) {
    public SessionOwner {
        if (kind != Kind.USER && kind != Kind.TOKEN && kind != Kind.ISSUER) {
            throw new IllegalArgumentException("the kind " + kind + " has no sessions");
        }
        name = ObjectName.plain(name).value();
        Range.check("length of a subject", subject.length(), 0, AccessText.MAX_TEXT);
    }

    public static SessionOwner of(UserInfo user) {
        return new SessionOwner(Kind.USER, user.name(), user.id(), user.revision(), "");
    }

    public static SessionOwner of(TokenInfo token) {
        return new SessionOwner(Kind.TOKEN, token.name(), token.id(), 1, "");
    }

    public static SessionOwner of(IssuerInfo issuer, String subject) {
        return new SessionOwner(
                Kind.ISSUER, issuer.name(), issuer.id().value(), issuer.meta().revision(), subject);
    }

    public ObjectRef ref() {
        return ObjectRef.of(kind, name);
    }
}
