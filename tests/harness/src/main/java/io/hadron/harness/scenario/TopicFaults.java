package io.hadron.harness.scenario;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Subscription;
import io.hadron.client.TopicMessage;
import io.hadron.client.Topics;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.workload.TopicChecker;
import io.hadron.harness.workload.TopicChecker.Asked;
import io.hadron.harness.workload.TopicChecker.Heard;
import io.hadron.harness.workload.WorkloadSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** F101: topics over three nodes, with one client on each node. */
final class TopicFaults {
    private static final int NODES = 3;
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration BRIEFLY = Duration.ofSeconds(1);

    /** Three times the 8 MiB that a subscriber may be behind. */
    private static final int FLOOD = 24_000;

    private static final int STEP = 1_000;
    private static final int QUEUED = 200;

    private final Trial trial;
    private final Stage stage;
    private final List<HadronClient> clients = new ArrayList<>();
    private final Map<String, Integer> handled = new ConcurrentHashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final Queue<String> queued = new ConcurrentLinkedQueue<>();
    private final List<String> required = new ArrayList<>();
    private final AtomicIntegerArray shares = new AtomicIntegerArray(NODES);
    private final AtomicInteger renewals = new AtomicInteger();
    private int ids;

    private TopicFaults(Trial trial) throws Exception {
        this.trial = trial;
        stage =
                trial.stage(
                                ClusterOptions.proxied(NODES),
                                WorkloadSpec.USUAL.withRate(50).withoutGroup())
                        .expectingErrors();
        stage.awaitWhole();
        for (int i = 0; i < NODES; i++) {
            int node = i;
            clients.add(
                    trial.closing(
                            stage.cluster()
                                    .contact(each -> each == node)
                                    .builder()
                                    .name("topics-" + node)
                                    .onNotice(notice -> {
                                        if (String.valueOf(notice).contains("renewed")) {
                                            renewals.incrementAndGet();
                                        }
                                    })
                                    .connect()));
            respond(node, "ask." + node);
            var _ =
                    on(node).subscribe(
                                    "jobs",
                                    "crew",
                                    message -> {
                                        queued.add(String.valueOf(message.valueText()));
                                        shares.incrementAndGet(node);
                                    });
        }
    }

    static void play(Trial trial) throws Exception {
        new TopicFaults(trial).run();
    }

    private Topics on(int node) {
        return clients.get(node).topics();
    }

    private void run() throws Exception {
        slowSubscriber();
        whole();
        for (int round = 0; round < trial.rounds(); round++) {
            cut(round % NODES);
            whole();
        }
        clients.forEach(HadronClient::close);
        TopicChecker.once(queued, required).forEach(trial::problem);
        TopicChecker.requests(
                        asked.stream()
                                .map(each ->
                                        new Asked(
                                                each.id(),
                                                each.reachable(),
                                                each.result(),
                                                handled.getOrDefault(each.id(), 0)))
                                .toList())
                .stream()
                .limit(10)
                .forEach(trial::problem);
        trial.note("the members of the queue group got " + shares + " messages");
        trial.note(
                "requests with a reachable responder: "
                        + results(true)
                        + "; without one, across a cut or while it healed: "
                        + results(false));
        trial.operated(ids + (long) FLOOD);
        stage.finish();
    }

    private Map<String, Long> results(boolean reachable) {
        return asked.stream()
                .filter(each -> each.reachable() == reachable)
                .collect(Collectors.groupingBy(Asked::result, TreeMap::new, Collectors.counting()));
    }

    private void slowSubscriber() throws InterruptedException {
        var released = new CountDownLatch(1);
        Queue<Heard> slow = new LinkedBlockingQueue<>();
        Queue<Heard> fast = new LinkedBlockingQueue<>();
        // Both share a connection, so the slow one must not hold back the other.
        try (var _ = on(1).subscribe("flood", message -> fast.add(heard(message)));
                var _ =
                        on(1).subscribe(
                                        "flood",
                                        message -> {
                                            released.await();
                                            slow.add(heard(message));
                                        })) {
            try {
                for (int sent = 0; sent < FLOOD; sent += STEP) {
                    int end = sent + STEP;
                    IntStream.range(sent, end).forEach(this::flood);
                    if (!Stage.await(SOON, () -> fast.size() >= end)) {
                        throw new IllegalStateException(
                                "the fast subscriber got "
                                        + fast.size()
                                        + " of "
                                        + end
                                        + " messages");
                    }
                }
            } finally {
                released.countDown();
            }
            // Only a later message tells the size of the gap.
            int[] next = {FLOOD};
            trial.expect(
                    Stage.await(
                            SOON,
                            () -> {
                                flood(next[0]++);
                                return slow.stream().anyMatch(each -> each.number() >= FLOOD);
                            }),
                    "the slow subscriber gets no further messages");
        }
        TopicChecker.gaps(slow).forEach(trial::problem);
        TopicChecker.gaps(fast).forEach(trial::problem);
        long lost = slow.stream().mapToLong(Heard::dropped).sum();
        trial.expect(lost > 0, "the fault had no effect: the slow subscriber lost nothing");
        trial.expect(
                fast.stream().allMatch(each -> each.dropped() == 0),
                "the fast subscriber lost messages");
        trial.expect(renewals.get() == 0, "the slow subscriber lost its connection");
        trial.note(
                "the slow subscriber got %d messages of 1 KiB and was told of %d lost ones; the fast one got %d"
                        .formatted(slow.size(), lost, fast.size()));
    }

    private void flood(int number) {
        on(0).publish("flood", Event.record(String.valueOf(number), "x".repeat(1_024)));
    }

    private static Heard heard(TopicMessage message) {
        return new Heard(Long.parseLong(String.valueOf(message.keyText())), message.dropped());
    }

    /** Without a fault each message reaches one member, and each request its responder. */
    private void whole() throws InterruptedException {
        for (int from = 0; from < NODES; from++) {
            required.addAll(enqueue(from));
            for (int to = 0; to < NODES; to++) {
                ask(from, "ask." + to, true);
                // A responder must be known on all nodes as soon as its call returns.
                String topic = "new." + ids++;
                try (var _ = respond(to, topic)) {
                    ask(from, topic, true);
                }
            }
            String result = ask(from, "ask.nobody", false);
            trial.expect(
                    result.equals("NO_RESPONDER"),
                    "a request without a responder ended with " + result);
        }
        Stage.await(SOON, () -> new HashSet<>(queued).containsAll(required));
        trial.expect(
                IntStream.range(0, NODES).allMatch(node -> shares.get(node) > 0),
                "a member of the queue group gets nothing: " + shares);
    }

    private List<String> enqueue(int from) {
        List<String> sent = Stream.generate(() -> "job-" + ids++).limit(QUEUED).toList();
        sent.forEach(id -> on(from).publish("jobs", Event.record(null, id)));
        on(from).flush();
        return sent;
    }

    private void cut(int alone) throws InterruptedException {
        int[] others = stage.cluster().others(alone);
        long hits = stage.cluster().network().hits();
        stage.cluster().isolate(alone);
        // These are on their way when the connections between the nodes end.
        enqueue(others[0]);
        String across = ask(others[0], "ask." + alone, false);
        trial.expect(
                !across.equals(TopicChecker.REPLIED) && stage.cluster().network().hits() > hits,
                "the fault had no effect: a request crossed the cut");
        stage.expectDeposed(stage.cluster().node(alone));
        stage.cluster().nodes().stream()
                .filter(node -> node.index() != alone)
                .forEach(node -> stage.cluster().network().reset(alone, node.index()));
        String topic = "cut." + ids++;
        try (var _ = respond(others[0], topic)) {
            ask(others[1], topic, true);
            ask(others[0], "ask." + others[1], true);
            ask(others[1], "ask." + alone, false);
            ask(alone, topic, false);
            enqueue(others[1]);
            stage.cluster().network().heal();
            // The lone node must learn of the responder that came during the cut.
            awaitReply(alone, topic);
        }
        stage.awaitWhole();
        for (int other : others) {
            awaitReply(alone, "ask." + other);
            awaitReply(other, "ask." + alone);
        }
    }

    private void awaitReply(int from, String topic) throws InterruptedException {
        trial.expect(
                Stage.await(SOON, () -> ask(from, topic, false).equals(TopicChecker.REPLIED)),
                "V1: " + topic + " gets no requests after the cut has healed");
    }

    private Subscription respond(int node, String topic) {
        return on(node).respond(
                        topic,
                        request -> {
                            handled.merge(String.valueOf(request.valueText()), 1, Integer::sum);
                            return Event.record(null, "to " + request.valueText());
                        });
    }

    private String ask(int from, String topic, boolean reachable) {
        String id = "request " + ids++ + " from node " + (from + 1) + " on " + topic;
        String result;
        try {
            TopicMessage reply =
                    on(from).request(
                                    topic,
                                    Event.record(null, id),
                                    reachable || topic.equals("ask.nobody") ? SOON : BRIEFLY);
            result = TopicChecker.REPLIED;
            trial.expect(
                    ("to " + id).equals(reply.valueText()),
                    id + " got the reply " + reply.valueText());
        } catch (HadronException e) {
            result = e.code().name();
        }
        asked.add(new Asked(id, reachable, result, 0));
        return result;
    }
}
