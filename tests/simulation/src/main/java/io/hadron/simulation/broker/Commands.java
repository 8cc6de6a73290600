package io.hadron.simulation.broker;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.ReportEstablished;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.NodeId;
import io.hadron.simulation.controller.ControllerPort;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Life;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends the commands of one process to the controller. */
record Commands(NodeId node, Life life, ControllerPort port, Audit audit, PlantedBug bug)
        implements CommandSender {

    private static final int PATIENCE_MS = 700;

    @Override
    public CompletionStage<SubmitResult> submit(MetadataCommand command) {
        life.pass(
                command instanceof ReportEstablished
                        ? CrashPoint.BEFORE_REPORTING_ESTABLISHED
                        : CrashPoint.BEFORE_COMMAND);
        if (command instanceof StartTerms terms) {
            audit.accuses(node, terms);
        }
        var result = new CompletableFuture<SubmitResult>();
        if (bug == PlantedBug.SERVE_BEFORE_ESTABLISHED
                && command instanceof ReportEstablished report) {
            var accepted = report.groups().stream().map(MetadataCommand.GroupTerm::group).toList();
            life.after(
                    0,
                    () ->
                            result.complete(
                                    new SubmitResult.Done(
                                            new MetadataOutcome.EstablishedReported(
                                                    accepted, List.of()))));
        }
        if (bug == PlantedBug.DENSE_START_NOT_COMMITTED && command instanceof RaiseStarts raise) {
            var accepted = raise.starts().stream().map(RaiseStarts.Start::group).toList();
            result.complete(
                    new SubmitResult.Done(
                            new MetadataOutcome.EstablishedReported(accepted, List.of())));
            return result;
        }
        port.submit(
                node,
                () -> port.controller().apply(command),
                outcome -> life.run(() -> result.complete(new SubmitResult.Done(outcome))));
        life.after(PATIENCE_MS, () -> result.complete(new SubmitResult.Unknown("no answer")));
        return result;
    }
}
