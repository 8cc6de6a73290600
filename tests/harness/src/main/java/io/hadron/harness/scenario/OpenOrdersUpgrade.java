package io.hadron.harness.scenario;

import io.hadron.client.HadronClient;
import io.hadron.client.Receipt;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.cluster.ReleasedBuild;
import io.hadron.harness.money.Audit;
import io.hadron.harness.money.Casualties;
import io.hadron.harness.money.Customers;
import io.hadron.harness.money.JavaWorker;
import io.hadron.harness.money.Provider.Call;
import io.hadron.harness.money.Purchase;
import io.hadron.harness.money.Purchase.Fate;
import io.hadron.harness.money.Services;
import io.hadron.harness.money.Shop;
import io.hadron.harness.workload.WorkloadSpec;
import io.hadron.history.ledger.Ledger.Answer;
import io.hadron.history.ledger.Work;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * F110, F117 and a part of F124: a released version opens orders, and today's version ends them at
 * its own feature level. Each held work has had its effect before the upgrade and is called again
 * after it, so the ledger sees both keys.
 */
final class OpenOrdersUpgrade {
    private static final int ORDERS_OF_A_KIND = 4;

    /** Where an order stands during the upgrade. */
    private enum Halt {
        /** It has the first of two approvals. */
        WAITING(Fate.APPROVED_LATE, "sign"),
        CHARGING(Fate.PLAIN, "charge"),
        SHIPPING(Fate.PLAIN, "ship"),
        ITEM_BACKING_OFF(Fate.PLAIN, "pick tea"),
        PARKED(Fate.UNDELIVERABLE, "refund"),
        CANCELLING(Fate.PLAIN, "refund"),
        /** The carrier never answers. Only documents with few attempts have such orders. */
        UNANSWERED(Fate.SHIPMENT_UNKNOWN, "ship");

        final Fate fate;
        final String step;

        Halt(Fate fate, String step) {
            this.fate = fate;
            this.step = step;
        }
    }

    private record Held(Purchase order, Halt halt, CountDownLatch released) {}

    private final Trial trial;
    private final Stage stage;
    private final PipelineWatch watch;
    private final Services services = new Services();
    private final Customers customers;
    private final HadronClient worker;
    private final Map<String, Held> orders = new ConcurrentHashMap<>();
    private final Set<Work> calledBefore = ConcurrentHashMap.newKeySet();
    private final Set<Work> calledAfter = ConcurrentHashMap.newKeySet();

    private OpenOrdersUpgrade(Trial trial, ReleasedBuild build) throws Exception {
        this(trial, releasedStage(trial, build.classPath()), Shop.documentsOfLevel12());
    }

    private OpenOrdersUpgrade(Trial trial, Stage stage, String documents) {
        this.trial = trial;
        this.stage = stage;
        stage.apply(documents);
        watch = new PipelineWatch(stage.cluster(), stage.client(), Shop.PIPELINE, FlowRun.SOON);
        customers = trial.closing(new Customers(stage.client(), services.ledger(), trial.seed()));
        worker =
                trial.closing(
                        new JavaWorker("worker", this::serve).start(stage.cluster().contact()));
        trial.closing(() -> orders.values().forEach(held -> held.released().countDown()));
    }

    private static Stage releasedStage(Trial trial, String released) throws Exception {
        return trial.stage(
                        ClusterOptions.direct(3),
                        WorkloadSpec.USUAL.withRate(20).withoutGroup(),
                        node -> node.install(released))
                .expectingErrors();
    }

    /** Opens orders of all kinds from documents without safety options, and ends one more. */
    static OpenOrdersUpgrade openWithDefaults(Trial trial, Stage stage)
            throws InterruptedException {
        var shop = new OpenOrdersUpgrade(trial, stage, Shop.documentsOfLongAttempts());
        shop.open(EnumSet.allOf(Halt.class));
        shop.customers.place(new Purchase(shop.orders.size(), Fate.PLAIN));
        shop.watch.await("V1: no order ends", now -> now.instances().done() > 0);
        return shop;
    }

    /** The stored document must now park an unknown outcome, and drop a repeated trigger. */
    void endWithDefaults() throws InterruptedException {
        var ended = new Purchase(orders.size(), Fate.PLAIN);
        trial.expect(!instances(ended).isEmpty(), "the upgrade has deleted an ended instance");
        release(List.copyOf(orders.values()), 0);
        var repeated = new Purchase(orders.size() + 1, Fate.PLAIN);
        customers.place(repeated);
        customers.place(repeated);
        watch.awaitRest();
        judge(new Audit(stage.client(), services, new Casualties()));
    }

    static void play(Trial trial) throws Exception {
        new OpenOrdersUpgrade(trial, ReleasedBuild.EARLY_LEVEL_12).run();
    }

    static void playWithKills(Trial trial) throws Exception {
        new OpenOrdersUpgrade(trial, ReleasedBuild.LEVEL_15).runWithKills();
    }

    private void run() throws Exception {
        List<Held> first = open();
        List<Held> second = open();
        Upgrades.replaceAll(trial, stage, Upgrades.TODAY, "today's");
        Upgrades.raise(trial, stage, ReleasedBuild.EARLY_LEVEL_12);
        end(first, second);
        stage.finish();
    }

    /** Each version opens orders, and must read what the other has left at a kill. */
    private void runWithKills() throws Exception {
        ReleasedBuild build = ReleasedBuild.LEVEL_15;
        var idle = new IdlePartitions(trial, stage);
        idle.hurry();
        List<Held> ofReleased = open();
        Upgrades.killAndReplaceAll(stage, Upgrades.TODAY);
        List<Held> ofToday = open();
        Upgrades.killAndReplaceAll(stage, build.classPath());
        idle.use();
        for (Held held : orders.values()) {
            watch.await("ledger W4: the downgrade has moved " + held, _ -> isHalted(held));
        }
        Upgrades.killAndReplaceAll(stage, Upgrades.TODAY);
        Upgrades.raise(trial, stage, build);
        Node killed = stage.leader();
        killed.kill();
        Upgrades.refuse(trial, stage, build, killed);
        idle.awaitDormant();
        end(ofToday, ofReleased);
        idle.use();
        stage.finish();
    }

    private void end(List<Held> first, List<Held> second) throws Exception {
        release(first, second.size());

        // The other orders are also read back from the new formats, under a newer revision.
        stage.apply(Shop.carefulDocuments());
        PipelineScenarios.killAll(stage);
        stage.heal(false);
        stage.awaitWhole();
        for (int i = 0; i < ORDERS_OF_A_KIND; i++) {
            customers.place(new Purchase(orders.size() + i, Fate.PLAIN));
        }
        release(second, 0);

        var audit = new Audit(stage.client(), services, new Casualties());
        audit.imbalances(watch.awaitRest()).forEach(trial::problem);
        judge(audit);
    }

    private void judge(Audit audit) {
        audit.breaches().stream().limit(FlowRun.MAX_PROBLEMS).forEach(trial::problem);
        trial.note(audit.sums() + "; " + orders.size() + " were open during the upgrade");
        worker.close();
    }

    private List<Held> open() throws InterruptedException {
        return open(EnumSet.complementOf(EnumSet.of(Halt.UNANSWERED)));
    }

    private List<Held> open(Set<Halt> halts) throws InterruptedException {
        List<Held> opened = new ArrayList<>();
        for (Halt halt : halts) {
            for (int i = 0; i < ORDERS_OF_A_KIND; i++) {
                var order = new Purchase(orders.size(), halt.fate);
                var held = new Held(order, halt, new CountDownLatch(1));
                orders.put(order.key(), held);
                opened.add(held);
                Receipt receipt = customers.place(order);
                if (halt == Halt.WAITING) {
                    customers.approve(order, "sales", receipt.partition());
                } else if (halt == Halt.CANCELLING) {
                    watch.await("V1: no item is picked", _ -> has(calledBefore, held, "pick tea"));
                    customers.cancel(order, receipt);
                }
            }
        }
        for (Held held : opened) {
            watch.await("V1: an order does not reach its place: " + held, _ -> isHalted(held));
        }
        return opened;
    }

    private boolean isHalted(Held held) {
        boolean called = has(calledBefore, held, held.halt().step);
        return instances(held.order()).stream()
                .anyMatch(instance ->
                        switch (held.halt()) {
                            case WAITING -> instance.state().equals("WAITING");
                            case PARKED -> called && instance.state().equals("PARKED");
                            case CANCELLING ->
                                    called && instance.cancelling() && instance.ended() == null;
                            case CHARGING, SHIPPING, ITEM_BACKING_OFF, UNANSWERED ->
                                    called && instance.state().equals("RUNNING");
                        });
    }

    private Answer serve(Call call) throws InterruptedException {
        Held held = orders.get(call.work().order());
        boolean free = held == null || held.released().getCount() == 0;
        Answer answer = services.serve(call);
        (free ? calledAfter : calledBefore).add(call.work());
        if (held == null || free) {
            return answer;
        }
        String step = call.work().step();
        if (!step.equals(held.halt().step)) {
            // A failing item keeps the order from its shipment until it is cancelled.
            return held.halt() == Halt.CANCELLING && step.equals("pick tea")
                    ? Answer.UNKNOWN
                    : answer;
        }
        if (held.halt() == Halt.PARKED) {
            return Answer.DECLINED;
        }
        if (held.halt() != Halt.ITEM_BACKING_OFF) {
            held.released().await();
        }
        return Answer.UNKNOWN;
    }

    private void release(List<Held> group, int remaining) throws InterruptedException {
        for (Held held : group) {
            watch.await("ledger W4: the upgrade has moved " + held, _ -> isHalted(held));
            held.released().countDown();
            if (held.halt() == Halt.WAITING) {
                customers.approve(held.order(), "sales", held.order().number() % Shop.PARTITIONS);
                customers.approve(held.order(), "finance", held.order().number() % Shop.PARTITIONS);
            } else if (held.halt() == Halt.PARKED) {
                stage.client()
                        .admin()
                        .pipelines()
                        .retry(Shop.PIPELINE, instances(held.order()).getFirst().id());
            }
        }
        long unanswered = group.stream().filter(held -> held.halt() == Halt.UNANSWERED).count();
        watch.await(
                "W5: orders of the released version do not end",
                now ->
                        now.instances().open()
                                <= remaining + Math.min(unanswered, now.instances().parked()));
        group.forEach(this::checkEnd);
    }

    private void checkEnd(Held held) {
        String due =
                switch (held.halt()) {
                    case PARKED -> "COMPENSATED";
                    case CANCELLING -> "CANCELLED";
                    case UNANSWERED -> "PARKED";
                    case WAITING, CHARGING, SHIPPING, ITEM_BACKING_OFF -> "DONE";
                };
        List<String> states = instances(held.order()).stream().map(InstanceInfo::state).toList();
        trial.expect(states.equals(List.of(due)), "ledger W4: " + held + " ends as " + states);
        trial.expect(
                has(calledAfter, held, held.halt().step),
                "the ledger saw no key after the upgrade for " + held);
    }

    private List<InstanceInfo> instances(Purchase order) {
        return stage.client()
                .admin()
                .pipelines()
                .instances(Shop.PIPELINE, InstanceFilter.ALL.withKey(order.key()));
    }

    private static boolean has(Set<Work> called, Held held, String step) {
        return called.stream()
                .anyMatch(work ->
                        work.order().equals(held.order().key()) && work.step().equals(step));
    }
}
