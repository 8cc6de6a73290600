package io.hadron.simulation.sabotage;

import io.hadron.core.model.EventRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StageSpec;
import io.hadron.proto.wire.TaskReport;
import java.time.Duration;
import java.util.List;

/** Plants the bugs that the ledger must find, in the manner of {@link WorkflowSabotage}. */
public final class LedgerSabotage {
    /** The output that a deploy adds to each stage. */
    public static final String NEW_OUTPUT = "tracking";

    private LedgerSabotage() {}

    /** Returns the feature level of the cluster. */
    public static int level(PlantedBug bug) {
        return switch (bug) {
            case LEDGER_RULES_OF_LEVEL_12 -> FeatureLevel.WORKFLOWS;
            case LEDGER_RULES_OF_LEVEL_18 -> FeatureLevel.TIERING;
            case LEDGER_DEFAULTS_OF_LEVEL_19 -> FeatureLevel.HANDLERS;
            default -> FeatureLevel.NEWEST;
        };
    }

    /** Returns the retention that the partitions get for a document with only a time. */
    public static Retention retention(PlantedBug bug, Duration time) {
        return new Retention(time, null)
                .withDeletesUnfinished(bug == PlantedBug.LEDGER_DEFAULT_AGE_DELETES_UNFINISHED);
    }

    /** Returns the key of an output, as a reader gets it. */
    public static String outputKey(PlantedBug bug, String stored) {
        return bug == PlantedBug.LEDGER_DEFAULT_OUTPUT_LOSES_KEY ? "" : stored;
    }

    /** Tells whether the leader takes a {@code later} as one, and not as a failed attempt. */
    public static boolean isPostponed(PlantedBug bug, boolean afterPause) {
        return !afterPause || bug != PlantedBug.LEDGER_DEFAULT_PAUSE_USES_UP_WITHIN;
    }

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
                new EventRules(
                        events.cancelOn(),
                        bug == PlantedBug.LEDGER_EARLY_EVENT_DROPPED ? null : events.earlyEvents(),
                        bug == PlantedBug.LEDGER_DEFAULT_REPEAT_STARTS_AGAIN
                                ? Duration.ZERO
                                : events.dedupe()));
    }

    private static StageSpec undoingNothing(StageSpec stage) {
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
                stage.onUnknown(),
                stage.within(),
                stage.repeat(),
                stage.call(),
                stage.limit(),
                List.of());
    }

    private static StageSpec stage(PlantedBug bug, StageSpec stage) {
        if (bug == PlantedBug.LEDGER_DEFAULT_UNCALLED_REFUND_SKIPPED
                && !stage.onFailure().isEmpty()) {
            return undoingNothing(stage);
        }
        boolean fails =
                bug == PlantedBug.LEDGER_UNKNOWN_IS_FAILED
                        || bug == PlantedBug.LEDGER_DEFAULT_UNKNOWN_IS_FAILED;
        return fails && stage.hasWorker() ? stage.withOnUnknown(OnUnknown.FAIL) : stage;
    }
}
