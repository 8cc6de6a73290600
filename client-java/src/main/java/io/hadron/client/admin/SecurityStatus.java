package io.hadron.client.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The progress of a cluster from open to secured.
 *
 * @param available true if the feature level allows other modes than {@code open}
 * @param secured true if all nodes were in {@code required}, so that weaker nodes do not start
 * @param nodes all members
 * @param detailed true for an admin; other callers get no callers, tokens and users
 * @param anonymous the tokens and users that were created without a token
 * @param anonymousOmitted the number of further ones
 */
public record SecurityStatus(
        boolean available,
        boolean secured,
        List<Node> nodes,
        boolean detailed,
        List<Credential> anonymous,
        int anonymousOmitted) {

    /** Copies the lists. */
    public SecurityStatus {
        nodes = List.copyOf(nodes);
        anonymous = List.copyOf(anonymous);
    }

    /**
     * One member of the cluster.
     *
     * @param id the node's number
     * @param mode {@code open}, {@code mixed} or {@code required}
     * @param silence the reason why the node has not answered, or empty. Only the last mode of a
     *     silent node is known
     * @param tls true if the node offers TLS to clients
     * @param warnings its weak settings
     * @param callers the calls that it has allowed in {@code mixed} since its start, and that
     *     {@code required} would refuse
     * @param callersOmitted the number of further ones
     */
    public record Node(
            String id,
            String mode,
            String silence,
            boolean tls,
            List<Warning> warnings,
            List<Caller> callers,
            long callersOmitted) {
        /** Copies the lists. */
        public Node {
            warnings = List.copyOf(warnings);
            callers = List.copyOf(callers);
        }
    }

    /**
     * A weak setting.
     *
     * @param text the setting and its consequence
     * @param advice the remedy
     */
    public record Warning(String text, String advice) {}

    /**
     * Equal calls of one caller.
     *
     * @param id {@code anonymous}, or an id such as {@code token:ci}
     * @param client the name that the client gave itself
     * @param host the client's address
     * @param operation the method of the calls
     * @param reason the missing encryption, token or right
     * @param count the number of calls
     * @param ago the time since the last call
     * @param connected true if a connection of the caller from that time is still open
     */
    public record Caller(
            String id,
            String client,
            String host,
            String operation,
            String reason,
            long count,
            Duration ago,
            boolean connected) {}

    /**
     * A token or a user.
     *
     * @param id {@code token:NAME} or {@code user:NAME}
     * @param roles the names of its roles
     * @param created the time of its creation
     */
    public record Credential(String id, List<String> roles, Instant created) {
        /** Copies the roles. */
        public Credential {
            roles = List.copyOf(roles);
        }
    }
}
