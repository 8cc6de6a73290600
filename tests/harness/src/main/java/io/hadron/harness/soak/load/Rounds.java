package io.hadron.harness.soak.load;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.scenario.PipelineWatch;
import io.hadron.harness.soak.result.Entry;
import io.hadron.harness.workload.Aftermath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A loop that calls children in each round. Most plans end after a few rounds, and the others run
 * until they are cancelled. Half of those have a child that only this cancellation ends.
 */
final class Rounds implements Load {
    private static final String PLANS = "loops/plans";
    private static final String RECEIPTS = "loops/receipts";
    private static final String LABELS = "loops/labels";
    private static final String ENDS = "loops/ends";
    private static final String LOOP = "loops/renew";
    private static final String CHILD = "loops/delivery";
    private static final String STUCK = "stuck-";
    private static final int MOST_ROUNDS = 5;
    private static final int ENDLESS_EVERY = 4;
    private static final int FAILURE_EVERY = 8;
    private static final int LONGEST_WORK_MS = 300;

    private static final String DOCUMENTS =
            """
            {kind: Namespace, metadata: {name: loops}}
            ---
            {kind: Stream, metadata: {namespace: loops, name: plans}, spec: {partitions: 3}}
            ---
            {kind: Stream, metadata: {namespace: loops, name: parcels}, spec: {partitions: 2}}
            ---
            {kind: Stream, metadata: {namespace: loops, name: receipts}}
            ---
            {kind: Stream, metadata: {namespace: loops, name: labels}}
            ---
            {kind: Stream, metadata: {namespace: loops, name: ends}}
            ---
            kind: Pipeline
            metadata: {namespace: loops, name: delivery}
            spec:
              input: parcels
              history: 100
              returns: [print.label]
              events: {stream: ends}
              stages:
                - {name: print, outputs: [{name: label, stream: labels}], $PATIENT}
            ---
            kind: Pipeline
            metadata: {namespace: loops, name: renew}
            spec:
              input: plans
              history: 100
              events: {stream: ends}
              stages:
                - {name: bill, uses: [decide.again], $PATIENT,
                   outputs: [{name: receipt, stream: receipts}, {name: parcels, many: true}]}
                - {name: deliver, call: delivery, each: bill.parcels}
                - {name: decide, dependencies: [deliver.label], uses: [decide.again], $PATIENT,
                   outputs: [{name: again, optional: true}],
                   repeat: {with: again, from: bill, max: 1000000}}
            """
                    .replace(
                            "$PATIENT",
                            "timeout: 30s, retry: {maxAttempts: 10000, backoff: {from: 100ms, to: 2s}}");

    private final Site site;
    private final Publisher publisher;
    private final Repeater ordering;
    private final AtomicLong rounds = new AtomicLong();

    /** The instances of the endless plans that are not cancelled yet, by plan. */
    private final Map<String, String> endless = new ConcurrentHashMap<>();

    /** The plans that have got far enough to be cancelled. */
    private final Set<String> ripe = ConcurrentHashMap.newKeySet();

    private volatile RoundChecker checker = new RoundChecker();
    private @Nullable HadronClient workers;
    private int epochs;
    private long plans;

    Rounds(Site site) {
        this.site = site;
        site.apply(DOCUMENTS);
        site.register(List.of(PLANS, "loops/parcels", RECEIPTS, LABELS, ENDS));
        publisher = site.publisher(PLANS);
        ordering = new Repeater(site, name());
    }

    @Override
    public String name() {
        return "rounds";
    }

    @Override
    public void begin(Epoch epoch) {
        epochs = epoch.number();
        checker = new RoundChecker();
        ripe.clear();
        rounds.set(0);
        workers = site.worker(name()).connect();
        var _ = workers.stage(LOOP, "bill").handle(task -> report(task, bill(task)));
        var _ = workers.stage(LOOP, "decide").handle(task -> report(task, decide(task)));
        var _ = workers.stage(CHILD, "print").handle(task -> report(task, print(task)));
        var random = new Random(epoch.seed());
        ordering.start(
                Duration.ofSeconds(2),
                () -> {
                    cancelLoops();
                    order(random);
                });
    }

    private void order(Random random) {
        plans++;
        String plan = (plans % (2 * ENDLESS_EVERY) == 0 ? STUCK : "plan-") + plans;
        int wanted =
                plans % ENDLESS_EVERY == 0 ? RoundChecker.ENDLESS : 1 + random.nextInt(MOST_ROUNDS);
        checker.planned(plan, wanted);
        Receipt receipt = publisher.publish(Event.record(plan, Integer.toString(wanted)));
        if (wanted == RoundChecker.ENDLESS) {
            endless.put(plan, receipt.partition() + "/" + receipt.offset());
        }
    }

    /** Cancels the endless plans that are ripe. Returns whether none is left. */
    private boolean cancelLoops() {
        endless.forEach((plan, instance) -> {
            if (ripe.contains(plan)) {
                site.client().admin().pipelines().abandon(LOOP, instance);
                checker.cancelled(plan);
                endless.remove(plan);
            }
        });
        return endless.isEmpty();
    }

    /** Returns the task's plan. */
    private String note(StageTask task) {
        String plan = String.valueOf(task.root().keyText());
        int carried = task.optionalInput("decide.again").map(Rounds::number).orElse(0);
        checker.task(plan, task.stage(), task.round(), carried, task.idempotencyKey());
        if (task.round() > 1 && !plan.startsWith(STUCK)) {
            ripe.add(plan);
        }
        return plan;
    }

    private StageOutcome bill(StageTask task) {
        String plan = note(task);
        return StageOutcome.done()
                .output("receipt", record(plan + "/" + task.round()))
                .outputs(
                        "parcels",
                        RoundChecker.parcels(plan, task.round()).stream()
                                .map(Rounds::record)
                                .toList());
    }

    /** Each attempt prints another label, so the caller's input shows which attempt has counted. */
    private StageOutcome print(StageTask task) {
        String parcel = text(task.root());
        checker.childTask(parcel, task.instance(), task.idempotencyKey());
        if (parcel.startsWith(STUCK) && parcel.endsWith("/2/0")) {
            ripe.add(RoundChecker.planOf(parcel));
            return StageOutcome.retryLater("the printer is jammed");
        }
        return StageOutcome.done().output("label", record(parcel + "/" + UUID.randomUUID()));
    }

    private StageOutcome decide(StageTask task) {
        checker.received(
                note(task),
                task.round(),
                task.inputList("deliver.label").stream().map(Rounds::text).toList());
        rounds.incrementAndGet();
        return task.round() < number(task.root())
                ? StageOutcome.done().output("again", record(Integer.toString(task.round())))
                : StageOutcome.done();
    }

    /** Delays a result, so that faults meet it. Some first attempts fail, so that keys repeat. */
    private static StageOutcome report(StageTask task, StageOutcome outcome)
            throws InterruptedException {
        Random random = ThreadLocalRandom.current();
        Thread.sleep(random.nextInt(LONGEST_WORK_MS));
        return task.attempt() == 1 && random.nextInt(FAILURE_EVERY) == 0
                ? StageOutcome.retryLater("the answer was lost")
                : outcome;
    }

    private static Event record(String value) {
        return Event.record(value, value);
    }

    private static String text(Message message) {
        return String.valueOf(message.valueText());
    }

    private static int number(Message message) {
        return Integer.parseInt(text(message));
    }

    @Override
    public long progress() {
        return rounds.get();
    }

    @Override
    public void stop() throws Exception {
        ordering.stop();
        site.await(() -> "these loops do not repeat: " + endless, this::cancelLoops);
    }

    @Override
    public long judge() throws Exception {
        // The cancellation of a loop travels to its children, and their answers travel back.
        for (String pipeline : List.of(LOOP, CHILD, LOOP)) {
            PipelineInfo.Instances end =
                    new PipelineWatch(site.cluster(), site.client(), pipeline, Site.PATIENCE)
                            .awaitRest();
            site.expect(end.open() == 0, "G5: " + pipeline + " does not end: " + end);
        }
        Objects.requireNonNull(workers).close();
        var stored =
                new RoundChecker.Stored(
                        read(RECEIPTS, Rounds::text),
                        read(LABELS, Rounds::text),
                        read(ENDS, Rounds::end));
        site.report(name(), checker.check(stored));
        site.log().throwIfFailed();
        site.log().add(Entry.Kind.JUDGED, "children", epochs, stored.labels().size());
        return stored.receipts().size();
    }

    static boolean isEndOfCancelledChild(Message record) {
        return String.valueOf(record.type()).endsWith("delivery.cancelled");
    }

    private static String end(Message event) {
        return event.keyText() + "/" + String.valueOf(event.type()).replaceFirst(".*\\.", "");
    }

    private List<String> read(String stream, Function<Message, String> value) {
        return Aftermath.everything(site.client(), stream).stream().map(value).toList();
    }
}
