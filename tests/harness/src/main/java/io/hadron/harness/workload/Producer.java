package io.hadron.harness.workload;

import io.hadron.harness.cluster.Contact;
import io.hadron.history.Observation;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** Publishes to some partitions in turn, at a steady rate, with its own client and thread. */
public final class Producer {
    private static final int IN_FLIGHT = 400;
    private static final long SECOND_NANOS = 1_000_000_000;

    private final int number;
    private final String name;
    private final Contact contact;
    private final WorkloadSpec spec;
    private final Load load;
    private final Recorder recorder;
    private final Semaphore room = new Semaphore(IN_FLIGHT);
    private final Thread thread;
    private volatile boolean going = true;

    /**
     * The records to send.
     *
     * @param partitions partitions to use in turn
     * @param atOnce number of records to send before the producer keeps to its rate
     * @param large whether to send large records, and only the first {@code atOnce}
     */
    record Load(List<Integer> partitions, int atOnce, boolean large) {
        Load {
            partitions = List.copyOf(partitions);
        }

        boolean has(int order) {
            return !large || order < atOnce;
        }
    }

    Producer(int number, Contact contact, WorkloadSpec spec, Load load, Recorder recorder) {
        this.number = number;
        this.name = "producer-" + number;
        this.contact = contact;
        this.spec = spec;
        this.load = load;
        this.recorder = recorder;
        thread = Workload.begin(name, recorder, this::produce);
    }

    private void produce() {
        try (Outlet publisher = Outlet.open(contact, name, spec)) {
            long next = System.nanoTime();
            for (int order = 0; going && load.has(order); order++) {
                room.acquireUninterruptibly();
                send(publisher, order);
                if (order < load.atOnce()) {
                    continue;
                }
                next =
                        Math.max(
                                next + SECOND_NANOS / spec.ratePerProducer(),
                                System.nanoTime() - SECOND_NANOS / 10);
                LockSupport.parkNanos(next - System.nanoTime());
            }
            publisher.flush();
            room.acquireUninterruptibly(IN_FLIGHT);
            room.release(IN_FLIGHT); // all writes have a result
        }
    }

    private void send(Outlet publisher, int order) {
        String value = name + "-" + order;
        if (load.large()) {
            value = Values.large(value);
        }
        String told = Values.told(value);
        int partition = load.partitions().get((number + order) % load.partitions().size());
        long start = Recorder.now();
        var sender = new Observation.Sender(name, number, order);
        var _ =
                publisher
                        .send(partition, Integer.toString(order % 64), value)
                        .whenComplete((offset, error) -> {
                            recorder.produced(sender, partition, told, start, offset, error);
                            room.release();
                        });
    }

    /** Returns the number of writes without a result. */
    public int open() {
        return IN_FLIGHT - room.availablePermits();
    }

    /** Stops sending. */
    void stop() {
        going = false;
    }

    /** Stops sending and waits until every write has a result. */
    public void finish() throws InterruptedException {
        stop();
        thread.join();
    }

    /** Stops without waiting for results. */
    void abandon() {
        stop();
        thread.interrupt();
    }

    Thread thread() {
        return thread;
    }
}
