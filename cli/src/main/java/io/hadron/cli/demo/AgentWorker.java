package io.hadron.cli.demo;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;

/**
 * The process of the demo's agent. It keeps no state: the chat comes with each task. The chat's
 * first line lists the orders, and each further line is the result of a tool.
 */
final class AgentWorker {
    static final String PIPELINE = "default/agent";
    static final String COSTLY_ORDER = "order-7";

    /** The tool pays in this round, but its answer hangs. That is the worst moment for a crash. */
    static final int HANGING_ROUND = 4;

    private AgentWorker() {}

    /** Takes the node's URL and the tool's file. Ends with the process that has started it. */
    static void main(String[] args) {
        RefundTool tool = new RefundTool(Path.of(args[1]));
        HadronClient hadron = HadronClient.builder(args[0]).name("agent").connect();
        var _ = hadron.stage(PIPELINE, "think").name("agent").handle(AgentWorker::think);
        var _ = hadron.stage(PIPELINE, "act").name("agent").handle(task -> act(task, tool));
        ProcessHandle.current().parent().ifPresent(demo -> demo.onExit().join());
        // A close would wait for the hanging handler, and for a node that is gone.
        Runtime.getRuntime().halt(0);
    }

    /** Stands in for the model, which reads the chat and either asks for a tool or answers. */
    private static StageOutcome think(StageTask task) {
        String chat =
                Objects.requireNonNull(
                        task.optionalInput("act.chat").orElse(task.root()).valueText());
        List<String> lines = chat.lines().toList();
        for (String order : lines.getFirst().split(" ", -1)) {
            if (!lines.contains(order + " is refunded")) {
                StageOutcome.Done call =
                        StageOutcome.done().output("tool", text(chat + "\n" + order));
                return order.equals(COSTLY_ORDER) ? call.output("costly", text(order)) : call;
            }
        }
        return StageOutcome.done().output("answer", text("All orders are refunded."));
    }

    private static StageOutcome act(StageTask task, RefundTool tool)
            throws IOException, InterruptedException {
        String chat = Objects.requireNonNull(task.input("think.tool").valueText());
        String order = chat.substring(chat.lastIndexOf('\n') + 1);
        if (tool.refund(task.round(), order, task.idempotencyKey())
                && task.round() == HANGING_ROUND) {
            new CountDownLatch(1).await();
        }
        return StageOutcome.done().output("chat", text(chat + " is refunded"));
    }

    private static Event text(String value) {
        return Event.record(null, value);
    }
}
