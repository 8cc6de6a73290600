package io.hadron.harness.scenario;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.clock.WrongClock;
import io.hadron.harness.cluster.Cluster;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.cluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * F127: one clock of three is 40 days ahead, and then behind. No booking is cancelled before its
 * two days, no repeat starts a second one, no delayed mail comes early, and short sleeps still end.
 */
final class OneWrongClock {
    private static final Duration WRONG = Duration.ofDays(40);

    /** Nodes look at their clocks once a second, and a wrong decision needs time to show. */
    private static final Duration EFFECT = Duration.ofSeconds(5);

    private static final int PARTITIONS = 6;
    private static final String BOOKINGS = "bookings";
    private static final String MAILS = "mails";
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: bookings}, spec: {partitions: 6, replicas: 3}}
            ---
            {kind: Stream, metadata: {name: mails}, spec: {partitions: 6, replicas: 3}}
            ---
            {kind: Group, metadata: {name: mailers}, spec: {stream: mails}}
            ---
            {kind: Pipeline, metadata: {name: booking}, spec: {input: bookings, triggers: [booked], timeout: 2d,
              stages: [{name: payment, await: {types: [paid]}}]}}
            ---
            {kind: Pipeline, metadata: {name: nap}, spec: {input: bookings, triggers: [booked],
              stages: [{name: sleep, await: {timeout: 1s}}]}}
            """;

    private final Trial trial;
    private final List<WrongClock> clocks = new ArrayList<>();
    private final Cluster cluster;
    private final HadronClient client;
    private final ClusterView view;
    private int booked;

    private OneWrongClock(Trial trial) throws Exception {
        this.trial = trial;
        cluster =
                trial.idleCluster(
                        ClusterOptions.direct(3),
                        node -> clocks.add(WrongClock.on(node, trial.work())));
        client =
                trial.closing(
                        cluster.contact()
                                .builder()
                                .name("harness")
                                .requestTimeout(Duration.ofSeconds(30))
                                .connect());
        view = new ClusterView(cluster, client);
    }

    static void play(Trial trial) throws Exception {
        new OneWrongClock(trial).run();
    }

    private void run() throws Exception {
        client.admin().apply(ChangeSet.of("bookings.yaml", DOCUMENTS));
        book();
        for (int round = 0; round < trial.rounds(); round++) {
            for (Duration error : List.of(WRONG, WRONG.negated())) {
                Node node = cluster.node(trial.random().nextInt(cluster.size()));
                jump(node, error);
                startWrong(node, error);
            }
        }
        trial.operated(booked);
    }

    private void jump(Node node, Duration error) throws Exception {
        awaitLeading(node);
        int logged = node.log().length();
        clocks.get(node.index()).set(error);
        judge("a jump of %+d days".formatted(error.toDays()));
        trial.expect(
                node.log().indexOf("clock", logged) >= 0,
                "the fault had no effect: the node has not noticed its clock");
        clocks.get(node.index()).set(Duration.ZERO);
        judge("the correction of that jump");
    }

    private void startWrong(Node node, Duration error) throws Exception {
        node.kill();
        clocks.get(node.index()).set(error);
        node.start();
        awaitLeading(node);
        judge("a start at %+d days".formatted(error.toDays()));

        Node other = cluster.node(cluster.others(node.index())[0]);
        other.kill();
        judge("the loss of a right clock");
        other.start();
        awaitLeading(node);

        node.kill();
        judge("the takeover from the wrong clock");
        clocks.get(node.index()).set(Duration.ZERO);
        node.start();
    }

    private void awaitLeading(Node node) throws InterruptedException {
        require(
                Stage.await(FlowRun.SOON, view::isWhole)
                        && Stage.await(
                                FlowRun.SOON, () -> view.leaders(BOOKINGS)[node.index()] > 0),
                "the fault had no effect: " + node.name() + " leads no partition");
    }

    /** Checks all earlier work, repeats its events, and adds new work for the next check. */
    private void judge(String fault) throws InterruptedException {
        Thread.sleep(EFFECT);
        long cancelled = watch("booking").figures().instances().cancelled();
        require(
                cancelled == 0,
                "after %s, %d of %d bookings are cancelled two days early"
                        .formatted(fault, cancelled, booked));
        try (Consumer mails = client.subscription(MAILS).group("mailers").open()) {
            require(
                    mails.poll(Duration.ofSeconds(1)) == null,
                    "after " + fault + ", a delayed mail comes a day early");
        }
        publish(0, booked);
        long started = book().instances().started();
        require(
                started == booked,
                "after %s, %d repeats start a second booking".formatted(fault, started - booked));
        trial.say("nothing is early or late after " + fault);
    }

    /** Adds a booking and a delayed mail to each partition. */
    private PipelineInfo book() throws InterruptedException {
        publish(booked, booked + PARTITIONS);
        booked += PARTITIONS;
        try (Publisher mails = client.publisher(MAILS)) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                mails.publish(
                        Event.record("customer", "reminder")
                                .partition(partition)
                                .deliverAfter(Duration.ofDays(1)));
            }
        }
        watch("nap")
                .await("a sleep of a second does not end", now -> now.instances().done() >= booked);
        return watch("booking")
                .await(
                        "V1: bookings do not start",
                        now -> now.lag() == 0 && now.instances().started() >= booked);
    }

    private void publish(int from, int to) {
        try (Publisher publisher = client.publisher(BOOKINGS)) {
            for (int number = from; number < to; number++) {
                publisher.publish(
                        Event.ofType("booked", "{}")
                                .key("customer-" + number)
                                .id("booking-" + number)
                                .partition(number % PARTITIONS));
            }
        }
    }

    private PipelineWatch watch(String pipeline) {
        return new PipelineWatch(cluster, client, "default/" + pipeline, FlowRun.SOON);
    }

    /** Ends the scenario, since each later check would report the same damage. */
    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalStateException(problem);
        }
    }
}
