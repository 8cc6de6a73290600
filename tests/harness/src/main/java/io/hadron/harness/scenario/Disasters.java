package io.hadron.harness.scenario;

import io.hadron.harness.cluster.Node;
import io.hadron.harness.money.Bookkeeping;
import io.hadron.harness.money.Services;
import io.hadron.harness.money.Trade;
import io.hadron.history.ledger.Decision;
import io.hadron.history.ledger.Ledger;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * F111 to F114: the shop goes on after restores, promotions and a forced recovery, and a ledger
 * judges it.
 */
final class Disasters {
    private static final String RULES = "ledger W1 W2 W6";
    private static final int WAVE = 100;
    private static final int BRIEF_WAVE = 20;
    private static final int PACE_MS = 100;
    private static final int BRIEF_PACE_MS = 400;
    private static final int EXAMPLES = 10;

    private final Trial trial;
    private final Services services = new Services();
    private final Ledger ledger = services.ledger();
    private final Trade trade = new Trade(ledger);
    private ShopSite site;
    private int sites;

    private Disasters(Trial trial) throws Exception {
        this.trial = trial;
        site = newSite();
        site.apply(Bookkeeping.documents());
        site.startClients(services);
    }

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F111",
                        "backups under orders and kills; the shop goes on from each in a new cluster",
                        RULES,
                        20,
                        trial -> new Disasters(trial).restores()),
                Scenario.of(
                        "F112",
                        "open orders pass a planned fail-over, and the way back",
                        RULES,
                        2,
                        trial -> new Disasters(trial).failOvers()),
                Scenario.of(
                        "F113",
                        "open orders pass the forced promotion of a mirror that lags",
                        RULES,
                        1,
                        trial -> new Disasters(trial).forcedPromotion()),
                Scenario.of(
                        "F114",
                        "open orders pass a forced recovery from a node that lags",
                        RULES,
                        1,
                        trial -> new Disasters(trial).forcedRecovery()));
    }

    private ShopSite newSite() throws Exception {
        ShopSite next = trial.closing(new ShopSite(trial, "site-" + ++sites));
        next.awaitWhole();
        return next;
    }

    private void restores() throws Exception {
        for (int round = 1; round <= trial.rounds(); round++) {
            String backup = trial.work().resolve("backup-" + round).toAbsolutePath().toString();
            if (round % 2 == 0) {
                site.hadron("backup", "run", backup); // the restored point is then an increment
            }
            openOrders();
            List<Decision> point = trade.point(site.client);
            FutureTask<?> kill = begin(() -> killAndStart(site));
            amidOrders(() -> {
                try {
                    site.hadron("backup", "run", backup);
                } finally {
                    kill.get();
                }
            });
            workInVain(point);
            site.close();
            site = newSite();
            site.hadron("backup", "restore", backup);
            resume();
            expectRepeats(goOn(point, true));
        }
    }

    private void failOvers() throws Exception {
        ShopSite standby = newSite();
        for (int move = 0; move < 2 * trial.rounds(); move++) {
            ShopSite next = standby;
            next.follow(site);
            openOrders();
            amidOrders(() -> {
                killAndStart(site);
                killAndStart(next);
            });
            wave();
            site.stopClients();
            List<Decision> point = trade.point(site.client);
            next.awaitCopyOf(site);
            next.hadron("link", "promote", site.name);
            standby = site;
            site = next;
            int repeats = goOn(point, true);
            trial.expect(
                    repeats == 0,
                    "ledger W6: " + repeats + " stages ran again after a planned promotion");
        }
    }

    private void forcedPromotion() throws Exception {
        ShopSite next = newSite();
        next.follow(site);
        openOrders();
        List<Decision> point = trade.point(site.client);
        next.awaitCopyOf(site);
        // Records and states of pipelines are copied at different paces, so the cut is uneven.
        amidOrders(() -> {
            killAndStart(site);
            for (Node node : next.cluster.nodes()) {
                node.kill();
            }
        });
        workInVain(point);
        site.close();
        for (Node node : next.cluster.nodes()) {
            node.begin();
        }
        for (Node node : next.cluster.nodes()) {
            node.awaitReady();
        }
        next.awaitWhole();
        next.hadron("link", "promote", site.name, "--accept-loss", "--yes");
        site = next;
        resume();
        expectRepeats(goOn(point, false));
    }

    private void forcedRecovery() throws Exception {
        Node left = site.cluster.node(trial.random().nextInt(site.cluster.size()));
        List<Node> lost = site.cluster.nodes().stream().filter(node -> !node.equals(left)).toList();
        List<String> lostIds = lost.stream().map(node -> site.view().describe(node).id()).toList();
        String leftId = site.view().describe(left).id();
        // While another node is down, each commit needs the node that will be left.
        lost.getFirst().kill();
        openOrders();
        List<Decision> point = trade.point(site.client);
        amidOrders(() -> {
            lost.getFirst().start();
            site.awaitWhole();
            left.kill();
        });
        workInVain(point);
        site.stopClients();
        for (Node node : lost) {
            node.kill();
        }
        left.recoverController(lostIds);
        left.start();
        site.hadron(
                "cluster",
                "recover",
                "--all-lost",
                "--leader",
                leftId,
                "--accept-loss",
                "--yes",
                "--reason",
                "harness");
        resume();
        expectRepeats(goOn(point, false));
    }

    private void resume() throws InterruptedException {
        List<String> running = site.resumePipelines();
        trial.expect(running.isEmpty(), "ledger W6: these pipelines were not paused: " + running);
    }

    private void wave() {
        for (int i = trial.isShort() ? BRIEF_WAVE : WAVE; i > 0; i--) {
            trade.place(site.input());
        }
    }

    /** Leaves orders that are finished, cancelled, or waiting for their second approval. */
    private void openOrders() throws InterruptedException {
        wave();
        site.awaitIdle();
        trial.expect(trade.cancelAbandoned(site.client) > 0, "no waiting order was cancelled");
    }

    /** Does work that the services see, and that the disaster takes from the broker. */
    private void workInVain(List<Decision> point) throws InterruptedException {
        wave();
        trade.approve(site.input(), point);
        site.awaitIdle();
    }

    private void killAndStart(ShopSite where) throws Exception {
        Thread.sleep(trial.random().nextInt(4_000)); // each round hits another step of a copy
        Node node = where.cluster.node(trial.random().nextInt(where.cluster.size()));
        node.kill();
        node.start();
        where.awaitWhole();
    }

    private static FutureTask<?> begin(Stage.Step step) {
        var task =
                new FutureTask<>(() -> {
                    step.run();
                    return true;
                });
        Thread.startVirtualThread(task);
        return task;
    }

    private void amidOrders(Stage.Step step) throws Exception {
        FutureTask<?> running = begin(step);
        try {
            while (!running.isDone()) {
                trade.place(site.input());
                Thread.sleep(trial.isShort() ? BRIEF_PACE_MS : PACE_MS);
            }
        } finally {
            running.get();
        }
    }

    /**
     * Ends all orders at the present site, and returns the calls that the services have dropped.
     */
    private int goOn(List<Decision> point, boolean oneCut) throws InterruptedException {
        int before = ledger.totals().repeats();
        ledger.resumeFrom(point);
        site.startClients(services);
        wave(); // these orders get the offsets of lost ones
        trade.approve(site.input(), point);
        site.awaitIdle();
        trade.settle(site.client, oneCut).stream().limit(EXAMPLES).forEach(trial::problem);
        int repeats = ledger.totals().repeats() - before;
        trial.operated(point.size());
        trial.note(
                "%s goes on from %d decisions; the services dropped %d repeated calls; %d orders so far"
                        .formatted(site.name, point.size(), repeats, ledger.totals().orders()));
        return repeats;
    }

    private void expectRepeats(int repeats) {
        trial.expect(repeats > 0, "the loss had no effect: no stage ran again");
    }
}
