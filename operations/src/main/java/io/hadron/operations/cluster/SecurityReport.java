package io.hadron.operations.cluster;

import io.hadron.client.admin.SecurityStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The cluster's progress from open to secured.
 *
 * @param secured whether all nodes were in the mode required, so that no node starts in a weaker
 *     one
 * @param detailed true for an admin; other callers see no callers, tokens and users
 * @param nodes the mode of each node
 * @param warnings the weak settings of the nodes
 * @param wouldRefuse the calls that the mode mixed has allowed, and that required would refuse
 * @param wouldRefuseOmitted the number of further ones
 * @param madeAnonymously the tokens and users that were created without a token
 * @param madeAnonymouslyOmitted the number of further ones
 * @param next the next step, for people
 */
public record SecurityReport(
        boolean secured,
        boolean detailed,
        List<Node> nodes,
        List<Warning> warnings,
        List<Caller> wouldRefuse,
        long wouldRefuseOmitted,
        List<Credential> madeAnonymously,
        int madeAnonymouslyOmitted,
        String next) {
    /**
     * The security mode of a node.
     *
     * @param node its id
     * @param mode {@code open}, {@code mixed} or {@code required}; of a silent node the last known
     *     one
     * @param tls whether it offers TLS to clients; meaningless for a silent node
     * @param silence why it has not answered; empty = it has
     */
    public record Node(String node, String mode, boolean tls, String silence) {}

    /**
     * A weak setting of a node.
     *
     * @param node the node's id
     * @param text the setting and its consequence
     * @param advice the remedy
     */
    public record Warning(String node, String text, String advice) {}

    /**
     * Equal calls of one caller that the mode required would refuse.
     *
     * @param node the node that allowed them
     * @param caller {@code anonymous}, or an id such as {@code token:ci}
     * @param client the name that the client gave itself
     * @param host the client's address
     * @param operation the method of the calls
     * @param reason the missing encryption, token or right
     * @param count the number of calls
     * @param agoMs the time since the last call
     * @param connected whether a connection of the caller from that time is still open
     */
    public record Caller(
            String node,
            String caller,
            String client,
            String host,
            String operation,
            String reason,
            long count,
            long agoMs,
            boolean connected) {
        static Caller of(String node, SecurityStatus.Caller caller) {
            return new Caller(
                    node,
                    caller.id(),
                    caller.client(),
                    caller.host(),
                    caller.operation(),
                    caller.reason(),
                    caller.count(),
                    caller.ago().toMillis(),
                    caller.connected());
        }
    }

    /**
     * A token or a user that was created without a token.
     *
     * @param id {@code token:NAME} or {@code user:NAME}
     * @param created the time of its creation
     * @param roles the names of its roles
     */
    public record Credential(String id, Instant created, List<String> roles) {}

    static SecurityReport of(SecurityStatus status, String next) {
        List<Node> nodes = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        List<Caller> callers = new ArrayList<>();
        for (SecurityStatus.Node node : status.nodes()) {
            nodes.add(new Node(node.id(), node.mode(), node.tls(), node.silence()));
            node.warnings()
                    .forEach(one -> warnings.add(new Warning(node.id(), one.text(), one.advice())));
            node.callers().forEach(one -> callers.add(Caller.of(node.id(), one)));
        }
        return new SecurityReport(
                status.secured(),
                status.detailed(),
                nodes,
                warnings,
                callers,
                status.nodes().stream().mapToLong(SecurityStatus.Node::callersOmitted).sum(),
                status.anonymous().stream()
                        .map(made -> new Credential(made.id(), made.created(), made.roles()))
                        .toList(),
                status.anonymousOmitted(),
                next);
    }
}
