package io.hadron.simulation.ledger;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.proto.batch.KeyHash;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.world.Dice;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/**
 * Places orders, answers their waits, and withdraws some. Events are sent until they are
 * acknowledged, and sometimes again after that. Some producers have a partitioner of their own.
 */
final class Shoppers {
    private static final int RESEND_MS = 700;

    private final Shop shop;
    private final RunScene scene;
    private final Dice dice;
    private final long skewMs;
    private final double strangers;
    private final double repeats;
    private final Map<String, Purchase> purchases = new HashMap<>();
    private final Set<String> sentHome = new HashSet<>();
    private final Set<String> sentAfterTrigger = new HashSet<>();
    private int events;

    /** The end of its partition when a promised event was acknowledged. */
    private record Place(int partition, long end) {}

    private final Map<String, Place> places = new HashMap<>();
    private int underWay;

    Shoppers(Shop shop, long skewMs) {
        this.shop = shop;
        this.scene = shop.scene;
        this.dice = scene.dice.split();
        this.skewMs = skewMs;
        this.strangers = dice.pick(List.of(0.0, 0.5, 1.0));
        this.repeats = dice.pick(List.of(0.0, 0.3, 0.7));
    }

    void order() {
        Purchase purchase = new Purchase("order" + purchases.size());
        purchases.put(purchase.order, purchase);
        purchase.begin();
    }

    /** Takes back the promises for the events beyond the ends that have survived. */
    void lose(IntToLongFunction ends) {
        shop.stricken.addAll(purchases.keySet());
        places.values().removeIf(place -> place.end > ends.applyAsLong(place.partition));
        purchases
                .values()
                .forEach(each -> each.sure.values().forEach(ids -> ids.retainAll(places.keySet())));
    }

    boolean isIdle() {
        return underWay == 0;
    }

    /** Asks for a reply. A customer who has done enough sends none, which would hide a loss. */
    void remind(String order, String type) {
        Purchase purchase = Objects.requireNonNull(purchases.get(order));
        purchase.placed = true;
        if (isIdle()
                && (shop.oldOrders.contains(order)
                        || (purchase.sure(ShopGraph.WITHDRAWAL).isEmpty()
                                && purchase.sure(type).size() < purchase.waits(type).size()))) {
            purchase.reply(type);
        }
    }

    void arrived(SimEvent event) {
        if (!sentHome.contains(event.id())) {
            scene.reached(ShopSituation.FOREIGN_EVENT_ARRIVED);
        }
        if (!sentAfterTrigger.contains(event.id())) {
            scene.reached(ShopSituation.EARLY_EVENT_ARRIVED);
        }
    }

    private ShopPartition partition(String key) {
        return dice.chance(strangers)
                ? dice.pick(shop.partitions)
                : shop.partitions.get(
                        KeyHash.partition(
                                key.getBytes(StandardCharsets.UTF_8), shop.partitions.size()));
    }

    private void later(int delayMs, Runnable action) {
        underWay++;
        scene.scheduler.after(
                delayMs,
                () -> {
                    underWay--;
                    action.run();
                });
    }

    private final class Purchase {
        private final String order;
        private final int home;
        private final PipelineSpec spec = shop.graph.spec();
        private final long begunMs = scene.scheduler.now();
        private final Map<String, Set<String>> sure = new HashMap<>();
        private boolean triggered;
        private boolean placed;

        Purchase(String order) {
            this.order = order;
            this.home = partition(order).index;
        }

        void begin() {
            if (shop.awaitsRaise) {
                shop.oldOrders.add(order);
            }
            if (shop.graph.isHasty()) {
                shop.ledger.excuse(order, "has short time limits");
            }
            later(dice.between(0, 200), () -> send(event(ShopGraph.TRIGGER)));
            for (StageSpec stage : spec.stages()) {
                if (stage.awaitsEvent() && dice.chance(0.8)) {
                    later(
                            dice.between(0, dice.pick(List.of(100, 600, 1_500))),
                            () -> reply(shop.awaitedType(stage.name())));
                }
            }
            if (!spec.events().cancelOn().isEmpty() && dice.chance(0.4)) {
                shop.ledger.excuse(order, "will be withdrawn");
                later(dice.between(0, 1_000), () -> reply(ShopGraph.WITHDRAWAL));
            }
        }

        /** Returns the ids of the events of a type that the broker has promised to deliver. */
        Set<String> sure(String type) {
            return sure.computeIfAbsent(type, _ -> new HashSet<>());
        }

        List<StageSpec.Await> waits(String type) {
            return spec.stages().stream()
                    .flatMap(stage -> Stream.ofNullable(stage.await()))
                    .filter(await -> await.types().contains(type))
                    .toList();
        }

        void reply(String type) {
            send(event(type));
        }

        private SimEvent event(String type) {
            return new SimEvent(SimEvent.NAMED + events++, type, order, 0);
        }

        private void send(SimEvent event) {
            boolean trigger = event.type().equals(ShopGraph.TRIGGER);
            if (trigger && shop.stricken.contains(order)) {
                return; // a lost order that is placed again is new work
            }
            int era = shop.era;
            // A careful shop repeats a trigger only with `unique`. A repeat keeps its partition.
            boolean repeatable =
                    !trigger
                            || ((shop.plan.defaults() || spec.unique())
                                    && !shop.oldOrders.contains(order));
            boolean promised =
                    placed
                            || (spec.events().earlyEvents() != null
                                    && !waits(event.type()).isEmpty());
            ShopPartition target = trigger ? shop.partitions.get(home) : partition(order);
            triggered |= trigger;
            if (target.index == home) {
                sentHome.add(event.id());
            }
            if (triggered) {
                sentAfterTrigger.add(event.id());
            }
            PipelineLink link = shop.connect(target);
            boolean[] acknowledged = {false};
            if (link != null) {
                link.publish(
                        List.of(event.value()),
                        () -> {
                            scene.trace(
                                    "shop",
                                    () -> "partition " + target.index + " acknowledged " + event);
                            if (era == shop.era && !shop.closed) {
                                acknowledged[0] = true;
                                acknowledge(event, promised);
                                if (promised) {
                                    places.putIfAbsent(
                                            event.id(),
                                            new Place(
                                                    target.index, scene.end(target.at.getGroup())));
                                }
                            }
                        });
            }
            later(
                    scene.isFaulty() ? dice.between(50, RESEND_MS) : 100,
                    () -> {
                        if (link == null
                                || (repeatable
                                        && (!acknowledged[0]
                                                || (scene.isFaulty() && dice.chance(repeats))))) {
                            send(event);
                        }
                    });
        }

        private void acknowledge(SimEvent event, boolean promised) {
            if (event.type().equals(ShopGraph.TRIGGER)) {
                if (placed) {
                    scene.reached(
                            spec.unique()
                                    ? ShopSituation.TRIGGER_REPEATED
                                    : ShopSituation.TRIGGER_REPEATED_WITHOUT_UNIQUE);
                } else if (waitsBeyondRetention()) {
                    scene.reached(ShopSituation.ORDER_PAUSED_BEYOND_RETENTION);
                }
                placed = true;
                shop.ledger.placed(order);
            } else if (promised && sure(event.type()).add(event.id()) && isInTime(event.type())) {
                shop.ledger.acknowledged(order, event.type(), event.id());
            }
        }

        private boolean waitsBeyondRetention() {
            return shop.plan.shortRetention()
                    && shop.partitions.get(home).isPaused()
                    && shop.resumeMs - scene.scheduler.now() > ShopPlan.SHORT_TIME.toMillis();
        }

        /** No wait begins before its order, whatever the clocks of two leaders show. */
        private boolean isInTime(String type) {
            long ageMs = scene.scheduler.now() - begunMs + 2 * skewMs;
            return waits(type).stream()
                    .allMatch(
                            await -> await.timeout() == null || ageMs < await.timeout().toMillis());
        }
    }
}
