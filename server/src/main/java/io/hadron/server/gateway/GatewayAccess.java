package io.hadron.server.gateway;

import io.hadron.core.model.RoleSpec;
import io.hadron.server.config.HostPort;
import java.net.InetSocketAddress;
import java.util.List;

/** Checks and audits the credentials of HTTP clients. The methods block. */
public interface GatewayAccess {
    /** The client name of a gateway's callers, in the audit trail and in listings. */
    String CLIENT_NAME = "hadron-http";

    /**
     * Judges a token as the security mode says.
     *
     * @param token empty if the request has none
     */
    Grant admit(HttpExchange request, String token) throws Refusal;

    /**
     * Starts a session, and returns its secret. A wrong credential fails in every mode.
     *
     * @param user empty if the secret is a token
     */
    String login(HttpExchange request, String user, String secret) throws Refusal;

    /** Returns the rights of the roles that exist. */
    List<RoleSpec> roles(List<String> names);

    /** Returns the client's host and port, as the audit trail shows them. */
    static String addressOf(HttpExchange request) {
        InetSocketAddress client = request.client();
        return HostPort.inAddress(client.getAddress().getHostAddress()) + ":" + client.getPort();
    }
}
