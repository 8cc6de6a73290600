package io.hadron.cli.demo;

import static io.hadron.cli.demo.AgentWorker.PIPELINE;

import io.hadron.cli.pipeline.Timeline;
import io.hadron.cli.session.Session;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.launch.Jvm;
import io.hadron.operations.Deadline;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** One run of the agent demo. */
final class AgentRun implements AutoCloseable {
    private static final List<String> ORDERS =
            IntStream.rangeClosed(1, 8).mapToObj(i -> "order-" + i).toList();
    private static final String KEY = "ticket-17";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long POLL_MS = 20;

    private final Session session;
    private final DemoNode node;
    private final Path log;
    private final RefundTool tool;
    private final HadronClient hadron;
    private final PipelineAdmin admin;
    private Process agent;
    private int toldCalls;

    record Tally(
            int orders,
            int toolCalls,
            int refunds,
            int refundsBeforeApproval,
            String state,
            boolean right) {}

    AgentRun(Session session, DemoNode node, Path folder) throws IOException {
        this.session = session;
        this.node = node;
        log = Files.createDirectories(folder).resolve("agent.log");
        tool = new RefundTool(folder.resolve("refunds.tsv"));
        hadron = HadronClient.builder(node.url()).name("demo").onNotice(_ -> {}).connect();
        admin = hadron.admin().pipelines();
        try (InputStream in =
                Objects.requireNonNull(AgentRun.class.getResourceAsStream("agent.yaml"))) {
            String documents = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            var _ = hadron.admin().apply(ChangeSet.of("agent.yaml", documents));
            session.say("\n" + documents.substring(documents.indexOf("kind: Pipeline")));
        }
        agent = startAgent();
    }

    Tally run() throws IOException, InterruptedException {
        session.say(
                "Asked the agent to refund "
                        + ORDERS.size()
                        + " orders. A script stands in for the model.");
        Receipt request = publish("request.made", String.join(" ", ORDERS));
        String id = request.partition() + "/" + request.offset();
        await("call its tool", () -> tool.calls().size() >= AgentWorker.HANGING_ROUND);
        crash();

        await("ask for an approval", () -> admin.instance(PIPELINE, id).state().equals("WAITING"));
        show(id);
        List<String> early = tool.refunds();
        session.say(
                "A person may take a day. The demo approves in their place:\n$ hadron pub requests '{}' --type tool.approved --key "
                        + KEY);
        var _ = publish("tool.approved", "{}");
        await("finish", () -> admin.instance(PIPELINE, id).ended() != null);
        show(id);

        String state = admin.instance(PIPELINE, id).state();
        List<String> refunds = tool.refunds();
        return new Tally(
                ORDERS.size(),
                tool.calls().size(),
                refunds.size(),
                early.size(),
                state,
                state.equals("DONE")
                        && refunds.equals(ORDERS)
                        && !early.contains(AgentWorker.COSTLY_ORDER));
    }

    private void crash() throws IOException, InterruptedException {
        session.say(
                "$ kill -9 "
                        + node.pid()
                        + " "
                        + agent.pid()
                        + "    # the node and the agent: the tool has paid, but not yet answered");
        node.kill();
        agent.destroyForcibly().onExit().join();
        node.restart();
        agent = startAgent();
        session.say("Started both again.");
    }

    private Process startAgent() throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                                Jvm.command(
                                        Jvm.frugalFlags("-Xmx128m"),
                                        AgentWorker.class,
                                        node.url(),
                                        tool.file().toString()))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // The user's token and context belong to another cluster.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("HADRON_"));
        return builder.start();
    }

    private Receipt publish(String type, String value) {
        try (Publisher requests = hadron.publisher("requests")) {
            return requests.publish(Event.ofType(type, value).key(KEY));
        }
    }

    private void show(String id) {
        session.say("\n$ hadron pipeline show agent " + id);
        session.say(
                Timeline.text(PIPELINE, admin.overview(PIPELINE, id), admin.describe(PIPELINE), 1));
    }

    /** Prints the calls of the tool meanwhile. */
    private void await(String goal, BooleanSupplier reached) throws InterruptedException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (!reached.getAsBoolean()) {
            if (deadline.isOver() || !agent.isAlive()) {
                throw OperationFailure.failed("the agent did not " + goal, "see " + log);
            }
            tellCalls();
            Thread.sleep(POLL_MS);
        }
        tellCalls();
    }

    private void tellCalls() {
        List<RefundTool.Call> calls = tool.calls();
        for (RefundTool.Call call : calls.subList(toldCalls, calls.size())) {
            session.say(
                    "  round "
                            + call.round()
                            + "  refund "
                            + call.order()
                            + "  key "
                            + call.idempotencyKey()
                            + (call.paid() ? "  paid" : "  known key, not paid again"));
        }
        toldCalls = calls.size();
    }

    @Override
    public void close() {
        agent.destroyForcibly().onExit().join();
        hadron.close();
    }
}
