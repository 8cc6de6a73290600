package io.hadron.gateway.session;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import io.hadron.operations.access.CallerDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The caller, or the ways to sign in. */
sealed interface SessionState {
    /**
     * A known caller, its rights, and the node that answers.
     *
     * @param cluster the id of the cluster
     * @param node the node's number
     * @param url the node's address for commands and clients
     * @param version the node's version
     * @param issuers the names of the Issuers that offer a login
     * @param loginError told once, after a login at an Issuer has failed
     */
    record SignedIn(
            @JsonUnwrapped CallerDetails caller,
            SessionRights rights,
            String cluster,
            int node,
            String url,
            String version,
            List<String> issuers,
            @Absent @Nullable LoginError loginError)
            implements SessionState {}

    /**
     * A browser that must sign in.
     *
     * @param mode the node's security mode
     * @param issuers the names of the Issuers that offer a login
     * @param loginError told once, after a login at an Issuer has failed
     */
    record SignedOut(
            @Nullable Void caller,
            @OneOf({"open", "mixed", "required"}) String mode,
            List<String> issuers,
            @Absent @Nullable LoginError loginError)
            implements SessionState {}

    /** The reason why a login at an Issuer has failed. */
    record LoginError(String message, String advice) {}
}
