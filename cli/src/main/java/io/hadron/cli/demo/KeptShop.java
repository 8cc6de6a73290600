package io.hadron.cli.demo;

import io.hadron.cli.session.Session;
import io.hadron.cli.session.StopSignal;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs the shop on a node of its own, until the user stops it. */
record KeptShop(Session session, DemoNode node) {
    private static final long STOP_SECONDS = 30;

    private record Addresses(String console, String url, long pid) {}

    void run() throws IOException, InterruptedException {
        startMetrics();
        session.say("Opening a shop with a pipeline, parked orders and dead letters.");
        try (ShopScene shop = ShopScene.start(HadronClient.builder(node.url()), "shop");
                StopSignal signal = new StopSignal(STOP_SECONDS)) {
            announce();
            flow(shop, signal);
            node.stopAndDelete();
            session.say("The node is stopped, and its data is deleted.");
        }
    }

    /** An open node writes no metrics before a client names their stream. */
    private void startMetrics() {
        try (HadronClient client = HadronClient.builder(node.url()).name("demo").connect()) {
            var _ = client.admin().metadata(List.of(SystemStreams.METRICS.toString()));
        }
    }

    private void announce() {
        String console = "http://127.0.0.1:" + node.httpPort() + "/console/";
        session.output()
                .object(
                        new Addresses(console, node.url(), node.pid()),
                        _ ->
                                "\nConsole:   "
                                        + console
                                        + "\nCommands:  export HADRON_URL="
                                        + node.url()
                                        + "\n\n");
        session.output().flush();
        session.say(
                "Find out why "
                        + ShopScene.PARKED_ORDER
                        + " is stuck, and retry it. Ctrl-C stops the node and deletes its data.");
    }

    private void flow(ShopScene shop, StopSignal signal) {
        // A publish ignores interrupts, and would wait for the node that the signal has ended.
        FutureTask<Void> orders =
                new FutureTask<>(() -> {
                    while (!signal.stopped()) {
                        shop.step();
                    }
                    return null;
                });
        Thread.startVirtualThread(orders);
        try {
            orders.get();
        } catch (InterruptedException e) {
            return; // the signal
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof HadronException e)) {
                throw new IllegalStateException(failure);
            }
            if (!signal.stopped()) {
                throw new OperationFailure(
                        FailureKind.of(e),
                        "the shop takes no more orders: " + e.fault().message(),
                        "start it again: hadron demo pipeline --keep",
                        e);
            }
        }
        // The signal's interrupt must not end the wait for the node.
        boolean _ = Thread.interrupted();
    }
}
