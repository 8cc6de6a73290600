package io.hadron.server.auth;

import io.hadron.control.session.Identity;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.wire.Failure;

/** The result of a check of credentials. It holds no secret. */
public sealed interface Authentication {
    /**
     * The caller is known.
     *
     * @param expiresMs the end of the credentials on the wall clock; 0 = never
     */
    record Accepted(Identity identity, Proof proof, long expiresMs) implements Authentication {
        public static final Accepted ANONYMOUS =
                new Accepted(Identity.ANONYMOUS, new Proof.None(), 0);
        static final Accepted NODE = new Accepted(Identity.NODE, new Proof.None(), 0);

        /** Returns the time left, at least 1; or 0 if the credentials never expire. */
        public long expiresInMs(long nowMs) {
            return expiresMs == 0 ? 0 : Math.max(1, expiresMs - nowMs);
        }
    }

    /**
     * The credentials are wrong, or cannot be checked now.
     *
     * @param failure safe to show to a stranger
     * @param object the user or token concerned, only for the audit trail; empty if there is none
     */
    record Refused(Failure failure, String object, Ground ground) implements Authentication {
        public Refused(Failure failure) {
            this(failure, "");
        }

        public Refused(Failure failure, String object) {
            this(failure, object, Ground.UNKNOWN);
        }
    }

    /** Decides which security modes admit a refused caller as anonymous. */
    enum Ground {
        /** The credentials are missing, or mean nothing to this cluster. */
        UNKNOWN,
        /**
         * The cluster has Issuers, and none of them accepts the signed token or the certificate.
         */
        ISSUER,
        /** The cluster's own token or session was revoked, or has expired. */
        ENDED;

        public boolean isToleratedIn(SecurityMode mode) {
            return switch (mode) {
                case OPEN -> this == UNKNOWN;
                case MIXED -> this != ENDED;
                case REQUIRED -> false;
            };
        }
    }
}
