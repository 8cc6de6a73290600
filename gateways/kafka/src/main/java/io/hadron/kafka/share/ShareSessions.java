package io.hadron.kafka.share;

import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.Names;
import io.hadron.core.model.QualifiedName;
import io.hadron.kafka.api.Client;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.topic.GroupConfigs;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.DataOperations;
import io.hadron.server.api.access.Right;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The share sessions of one connection. They end with it, and their records go back. */
final class ShareSessions {
    static final int OPENING = 0;
    static final int CLOSING = -1;

    /** Kafka's clients open one. */
    private static final int MAX_SESSIONS = 4;

    private static final int MAX_MEMBER_ID = 36;
    private static final int MAX_CLIENT_ID = 100;

    private record Key(QualifiedName group, String member) {}

    private final Map<Key, ShareSession> sessions = new HashMap<>();

    private ShareSessions(Client client) {
        client.onClose(() -> sessions.values().forEach(ShareSession::drop));
    }

    /**
     * Returns the session of a request, and counts its epoch. Refuses with an {@code ApiException}.
     */
    static ShareSession enter(
            Exchange<?> exchange, @Nullable String group, @Nullable String member, int epoch) {
        if (group == null || member == null) {
            throw new InvalidRequestException("the request lacks its group id or member id");
        }
        Failure refusal =
                new Catalog(exchange.door())
                        .refusal(
                                DataOperations.SUBSCRIBE.name(),
                                GroupConfigs.needs(Right.GROUPS, group));
        // The channels report all other refusals, for each partition.
        if (refusal != null && refusal.getCode() == ErrorCode.FORBIDDEN.number()) {
            throw Errors.GROUP_AUTHORIZATION_FAILED.exception(refusal.getMessage());
        }
        checkMember(member);
        Client client = exchange.client();
        ShareSessions all = client.state(ShareSessions.class, () -> new ShareSessions(client));
        all.sessions.values().removeIf(ShareSession::isClosed);
        Key key = new Key(groupName(group), member);
        ShareSession session = epoch == OPENING ? all.open(exchange, key) : all.sessions.get(key);
        if (session == null) {
            throw Errors.SHARE_SESSION_NOT_FOUND.exception();
        }
        session.advance(epoch);
        return session;
    }

    private ShareSession open(Exchange<?> exchange, Key key) {
        ShareSession earlier = sessions.remove(key);
        if (earlier != null) {
            earlier.close();
        }
        if (sessions.size() >= MAX_SESSIONS) {
            throw Errors.SHARE_SESSION_LIMIT_REACHED.exception();
        }
        String clientId = Objects.requireNonNullElse(exchange.header().clientId(), "");
        String name =
                clientId.substring(0, Math.min(clientId.length(), MAX_CLIENT_ID))
                        + "/"
                        + key.member();
        ShareSession session =
                new ShareSession(exchange.client(), key.group(), name.replaceAll("[^ -~]", "?"));
        sessions.put(key, session);
        return session;
    }

    static void checkMember(String id) {
        if (id.isBlank() || id.length() > MAX_MEMBER_ID) {
            throw new InvalidRequestException(
                    "a member id has 1 to " + MAX_MEMBER_ID + " characters");
        }
    }

    static QualifiedName groupName(String id) {
        String problem = Names.objectProblem(KafkaNames.split(id).name());
        QualifiedName name = KafkaNames.stream(id);
        if (name == null || problem != null) {
            throw new InvalidGroupIdException(
                    "share group "
                            + Names.quoted(id)
                            + ": "
                            + (problem == null ? KafkaNames.problem(id) : problem));
        }
        return name;
    }
}
