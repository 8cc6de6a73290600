package io.hadron.bench.cost.work;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Causes work with the Java client. */
record NativeWork(Scene scene, Door door) {
    Work open(Unit unit) throws Exception {
        byte[] value = Unit.value();
        return switch (unit) {
            case RECORD -> {
                Publisher publisher = publisher();
                yield () -> publisher.publish(Event.record(null, value));
            }
            case HANDLED -> handled(value);
            case TRANSACTION -> transaction(value);
            case STAGE -> stage(value, () -> Event.record(null, value));
            case TRIGGER -> stage(value, () -> Event.ofType("order.created", value).key("order"));
            case ROUND -> round(value);
            case BATCH, BULK -> {
                // Unlike a bare socket, the publisher waits until the leader serves.
                publisher().publish(Event.record(null, value));
                yield new WholeBatches(
                        scene.own(door.connect(door.member().port())),
                        scene.partition().group(),
                        unit);
            }
            case IDLE -> throw new IllegalArgumentException("an idle connection does no work");
        };
    }

    private HadronClient client() {
        return scene.own(door.client());
    }

    /** Has its own connection, so that receipts and deliveries never share a write. */
    private Publisher publisher() {
        return scene.own(client().publisher(scene.name()));
    }

    /** Does not wait for receipts: the cost of an ack depends on the time until the next record. */
    private Work handled(byte[] value) {
        Semaphore calls = new Semaphore(0);
        scene.own(
                client().subscription(scene.name())
                        .group(scene.name())
                        .handle(_ -> {
                            calls.release();
                            return Outcome.ack();
                        }));
        Publisher publisher = publisher();
        List<CompletableFuture<?>> receipts = new ArrayList<>();
        return new Work() {
            @Override
            public void next() {
                receipts.add(publisher.publishAsync(Event.record(null, value)));
            }

            @Override
            public void finish() throws InterruptedException {
                receipts.forEach(CompletableFuture::join);
                await(calls, receipts.size());
                receipts.clear();
            }
        };
    }

    private Work transaction(byte[] value) {
        HadronClient client = client();
        return () -> {
            try (Transaction transaction = client.begin()) {
                transaction.publish(scene.name(), Event.record(null, value));
                transaction.commit();
            }
        };
    }

    private Work stage(byte[] value, Supplier<Event> trigger) {
        Semaphore calls = new Semaphore(0);
        scene.own(
                client().stage(scene.name(), "only")
                        .handle(_ -> {
                            calls.release();
                            return StageOutcome.done().output("out", Event.record(null, value));
                        }));
        Publisher publisher = publisher();
        return () -> {
            publisher.publish(trigger.get());
            await(calls, 1);
        };
    }

    /** The handler holds each task until the next unit, so that the rounds keep the pace. */
    private Work round(byte[] value) throws InterruptedException {
        Semaphore calls = new Semaphore(0);
        Semaphore turns = new Semaphore(0);
        AtomicBoolean over = new AtomicBoolean();
        scene.own(
                client().stage(scene.name(), "only")
                        .handle(_ -> {
                            calls.release();
                            turns.acquire();
                            return over.get()
                                    ? StageOutcome.done()
                                    : StageOutcome.done().output("out", Event.record(null, value));
                        }));
        scene.<AutoCloseable>own(() -> {
            over.set(true);
            turns.release();
        });
        publisher().publish(Event.record(null, value));
        await(calls, 1);
        return () -> {
            turns.release();
            await(calls, 1);
        };
    }

    private static void await(Semaphore calls, int count) throws InterruptedException {
        if (!calls.tryAcquire(count, Work.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("a record has not reached its handler");
        }
    }
}
