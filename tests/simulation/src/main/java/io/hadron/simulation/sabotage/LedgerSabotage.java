package io.hadron.simulation.sabotage;

import io.hadron.core.model.EventRules;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.proto.wire.TaskReport;

/** Plants the bugs that the ledger must find, in the manner of {@link WorkflowSabotage}. */
public final class LedgerSabotage {
    /** The output that a deploy adds to each stage. */
    public static final String NEW_OUTPUT = "tracking";

    private LedgerSabotage() {}

    /** Returns the idempotency key that a handler gets. */
    public static String key(PlantedBug bug, String sent, int attempt) {
        // The sites of a shop are namespaces of one cluster. Real ones would have equal names.
        String key =
                bug == PlantedBug.DISASTER_KEY_NAMES_THE_SITE
                        ? sent
                        : sent.substring(sent.indexOf('/'));
        if (bug == PlantedBug.DISASTER_KEY_WITHOUT_ORIGIN) {
            return key.replaceFirst("@\\d+", "");
        }
        if (bug == PlantedBug.LEDGER_KEY_WITHOUT_PARTITION) {
            return key.replaceFirst("@\\d+/\\d+", "");
        }
        return bug == PlantedBug.LEDGER_RETRY_IS_NEW_RUN && attempt > 1 ? key + "#" + attempt : key;
    }

    /** Returns the report that the leader gets. */
    public static TaskReport.Builder report(PlantedBug bug, TaskReport sent) {
        TaskReport.Builder report = sent.toBuilder();
        if (bug == PlantedBug.LEDGER_LATER_COUNTS) {
            report.clearLater();
        } else if (bug == PlantedBug.LEDGER_UNUSABLE_IS_FAILED) {
            report.clearUnusable();
        } else if (bug == PlantedBug.LEDGER_REASON_LOST) {
            report.clearReason();
        } else if (bug == PlantedBug.LEDGER_NEW_OUTPUT_REFUSED) {
            report.getOutputsBuilderList().stream()
                    .filter(output -> output.getName().equals(NEW_OUTPUT))
                    .forEach(output -> output.setName("unknown"));
        }
        return report;
    }

    /** Returns the revision that the machine gets. */
    public static PipelineSpec spec(PlantedBug bug, PipelineSpec spec) {
        EventRules events = spec.events();
        return new PipelineSpec(
                spec.input(),
                spec.triggers(),
                spec.maxParallel(),
                spec.ordering(),
                spec.start(),
                spec.history(),
                spec.deadLetter(),
                spec.stages().stream().map(stage -> stage(bug, stage)).toList(),
                spec.unique(),
                bug == PlantedBug.LEDGER_EARLY_EVENT_DROPPED
                        ? new EventRules(events.cancelOn(), null, events.dedupe())
                        : events);
    }

    private static StageSpec stage(PlantedBug bug, StageSpec stage) {
        return new StageSpec(
                stage.name(),
                stage.after(),
                stage.dependencies(),
                stage.outputs(),
                stage.timeout(),
                stage.maxAttempts(),
                stage.backoff(),
                stage.await(),
                stage.each(),
                stage.onFailure(),
                stage.uses(),
                stage.parksUnknown() && bug != PlantedBug.LEDGER_UNKNOWN_IS_FAILED);
    }
}
