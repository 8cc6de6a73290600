package io.hadron.simulation.broker;

import io.hadron.control.session.TrafficObserver;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.model.ObjectId;
import io.hadron.simulation.world.Life;
import java.util.HashMap;
import java.util.Map;

/** Records when a process decided on each delivery, because the ack timeout starts then. */
final class DeliveryTimes implements TrafficObserver {

    private record Delivery(ObjectId group, DeliveryToken token) {}

    private final Life life;
    private final Map<Delivery, Long> decidedMs = new HashMap<>();

    DeliveryTimes(Life life) {
        this.life = life;
    }

    @Override
    public void handedOut(ObjectId group, DeliveryToken token) {
        decidedMs.put(new Delivery(group, token), life.now());
    }

    /** Returns and forgets the decision time of a delivery that is being sent. */
    long take(ObjectId group, DeliveryToken token) {
        Long known = decidedMs.remove(new Delivery(group, token));
        return known == null ? life.now() : known;
    }
}
