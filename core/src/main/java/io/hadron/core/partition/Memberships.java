package io.hadron.core.partition;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of Kafka's producers in which the leader of a partition takes part, during one
 * term. A membership lasts from the controller's answer to the arrival of the marker, so a marker
 * follows every admitted batch.
 */
public final class Memberships {
    /**
     * The controller has confirmed that the transaction with this number includes the partition.
     */
    public record Membership(String transactionalId, ProducerEpoch producer, long number) {}

    private final LastMarkers ended;
    private final Map<Long, Membership> members = new TreeMap<>();

    /** The highest number whose marker has arrived and is not committed, by producer id. */
    private final Map<Long, Long> ending = new TreeMap<>();

    public Memberships(LastMarkers ended) {
        this.ended = ended;
    }

    /** Returns the membership under which a batch of the producer may enter the log, or null. */
    public @Nullable Membership of(ProducerEpoch producer) {
        Membership member = members.get(producer.id());
        return member != null && member.producer().equals(producer) ? member : null;
    }

    /** Takes an answer of the controller. A late answer has no effect. */
    public void joined(Membership answer) {
        long id = answer.producer().id();
        if (!ending.containsKey(id) && !ended.hasEnded(id, answer.number())) {
            members.merge(
                    id, answer, (known, next) -> next.number() > known.number() ? next : known);
        }
    }

    /** Takes a marker of the controller. Returns false if the marker is late. */
    public boolean end(KafkaMarker marker) {
        long id = marker.producer().id();
        if (ended.hasEnded(id, marker.number())) {
            return false;
        }
        members.remove(id);
        ending.merge(id, marker.number(), Math::max);
        return true;
    }

    public void committed(KafkaMarker marker) {
        ending.remove(marker.producer().id(), marker.number());
    }
}
