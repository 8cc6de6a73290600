package io.hadron.client.admin;

import io.hadron.client.HadronException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Access tokens, users and sessions. Roles and issuers are documents: see {@link Admin#apply}.
 * Thread-safe; all calls block.
 *
 * <p>Calls about other callers need the right {@code cluster: admin}, and throw {@link
 * HadronException.Unauthorized} without it.
 */
public interface AccessAdmin {
    /** Returns the caller of this client, as one node sees it. Needs no right. */
    CallerDescription whoAmI();

    /** Creates a token that never expires. */
    default NewToken createToken(String name, List<String> roles) {
        return createToken(name, roles, null);
    }

    /**
     * Creates a token. This client draws the secret, and the cluster stores only its hash. After a
     * failure with an unknown outcome the secret is lost: revoke the name, and create it again.
     *
     * @param lifetime at least 1 ms; null = the token never expires
     */
    NewToken createToken(String name, List<String> roles, @Nullable Duration lifetime);

    /** Returns all tokens, sorted by name. */
    List<AccessToken> tokens();

    /**
     * Revokes a token, and waits until the nodes have closed its connections.
     *
     * @throws HadronException.NotFound if no token has this name
     */
    Revocation revokeToken(String name);

    /**
     * Creates a user.
     *
     * @param password 12 to 1,024 characters
     */
    UserAccount createUser(String name, String password, List<String> roles);

    /** Returns all users, sorted by name. */
    List<UserAccount> users();

    /** Sets the password of another user, and ends that user's sessions. */
    Revocation setPassword(String user, String password);

    /** Changes the caller's own password. Ends the caller's sessions, this client's included. */
    Revocation changePassword(String oldPassword, String newPassword);

    /** Deletes a user, and ends that user's sessions. */
    Revocation deleteUser(String name);

    /** Starts a session for the caller of this client. The client keeps its own token. */
    LoginSession login();

    /**
     * Starts a session for a user, on a separate connection. The client keeps its own token.
     *
     * @throws HadronException.Unauthorized if the name or the password is wrong
     */
    LoginSession login(String user, String password);

    /** Ends the session that this client uses as its token. */
    Revocation logout();
}
