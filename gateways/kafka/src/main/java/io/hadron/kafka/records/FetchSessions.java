package io.hadron.kafka.records;

import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The fetch sessions of a node, within a limit of heap that teams share. A connection has at most
 * one, which no other connection can name. A client without a session loses only speed.
 * Thread-safe.
 */
final class FetchSessions {

    /** Longer than a fetch may wait. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final class Held {
        final Object connection;
        final Team team;
        final FetchSession session;
        long bytes;
        long usedNanos;

        Held(Object connection, Team team, FetchSession session, long bytes) {
            this.connection = connection;
            this.team = team;
            this.session = session;
            this.bytes = bytes;
        }
    }

    private final Shares memory;
    private final LongSupplier nanos;
    private final Map<Object, Held> byConnection = new HashMap<>();

    /** The sessions of each team, the least recently used first. */
    private final Map<Team, SequencedSet<Held>> byTeam = new HashMap<>();

    private long evictions;

    FetchSessions(long limitBytes, LongSupplier nanos) {
        this.memory = new Shares(limitBytes);
        this.nanos = nanos;
    }

    /**
     * Returns the session of a request, with the request's changes. Refuses with an {@code
     * ApiException}, after which clients begin anew.
     *
     * @return null for a full fetch that wants no session, or finds no room
     */
    @Nullable FetchSession enter(
            Object connection, Team team, FetchRequestData request, boolean topicIds) {
        int epoch = request.sessionEpoch();
        if (epoch == FetchMetadata.FINAL_EPOCH) {
            if (request.sessionId() != FetchMetadata.INVALID_SESSION_ID) {
                end(connection, request.sessionId());
            }
            return null;
        }
        if (epoch == FetchMetadata.INITIAL_EPOCH) {
            FetchSession session = open(connection, team, FetchSession.bytesFor(request), topicIds);
            if (session != null) {
                session.update(new FetchRequestData().setTopics(request.topics()));
            }
            return session;
        }
        Held held = use(connection, request.sessionId());
        held.session.advance(epoch, topicIds);
        held.session.update(request);
        resize(held);
        return held.session;
    }

    private synchronized @Nullable FetchSession open(
            Object connection, Team team, long bytes, boolean topicIds) {
        end(connection);
        if (!take(team, bytes)) {
            return null;
        }
        Held held = new Held(connection, team, new FetchSession(topicIds), bytes);
        byConnection.put(connection, held);
        touch(held);
        return held.session;
    }

    private synchronized Held use(Object connection, int id) {
        Held held = byConnection.get(connection);
        if (held == null || held.session.id != id) {
            throw Errors.FETCH_SESSION_ID_NOT_FOUND.exception();
        }
        touch(held);
        return held;
    }

    private void touch(Held held) {
        held.usedNanos = nanos.getAsLong();
        byTeam.computeIfAbsent(held.team, _ -> new LinkedHashSet<>()).addLast(held);
    }

    /**
     * Kafka's consumer removes each partition whose records it still has, and adds it again later.
     */
    private synchronized void resize(Held held) {
        long growth = held.session.bytes() - held.bytes;
        if (!held.equals(byConnection.get(held.connection))) {
            throw Errors.FETCH_SESSION_ID_NOT_FOUND.exception();
        }
        if (growth > 0 && !take(held.team, growth)) {
            evict(held);
            throw Errors.FETCH_SESSION_ID_NOT_FOUND.exception();
        }
        if (growth > 0) {
            held.bytes += growth;
        } else if (-growth > held.bytes / 2) {
            memory.give(held.team, -growth);
            held.bytes += growth;
        }
    }

    private boolean take(Team team, long bytes) {
        if (!Shares.allows(team, bytes, bytes, memory.limit())) {
            return false;
        }
        while (!memory.tryTake(team, bytes)) {
            Held victim = victim(memory.held(team) + bytes);
            if (victim == null) {
                return false;
            }
            evict(victim);
        }
        return true;
    }

    /**
     * Chooses an idle session, or else the least recently used one of the team that holds most.
     * That team must hold more than the asking one would, so that two teams never evict each other
     * in turns.
     */
    private @Nullable Held victim(long askersBytes) {
        Held victim = null;
        long most = askersBytes;
        for (SequencedSet<Held> sessions : byTeam.values()) {
            Held oldest = sessions.getFirst();
            if (nanos.getAsLong() - oldest.usedNanos > IDLE_NANOS) {
                return oldest;
            }
            if (memory.held(oldest.team) > most) {
                most = memory.held(oldest.team);
                victim = oldest;
            }
        }
        return victim;
    }

    private void evict(Held held) {
        evictions++;
        end(held.connection);
    }

    private synchronized void end(Object connection, int id) {
        Held held = byConnection.get(connection);
        if (held != null && held.session.id == id) {
            end(connection);
        }
    }

    /** Ends the session of a connection, if it has one. */
    synchronized void end(Object connection) {
        Held held = byConnection.remove(connection);
        if (held != null) {
            byTeam.computeIfPresent(
                    held.team, (_, own) -> own.remove(held) && own.isEmpty() ? null : own);
            memory.give(held.team, held.bytes);
            held.session.close();
        }
    }

    synchronized int count() {
        return byConnection.size();
    }

    synchronized long evictions() {
        return evictions;
    }
}
