package io.hadron.core.model;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The defaults that a connector gets from feature level 15 on. They are written into its document,
 * so a connector that is stored without them stays as it is. From {@link
 * FeatureLevel#SAFE_DEFAULTS} on, every sink has its {@code ordering} before it comes here.
 */
public final class WorkDefaults {

    private WorkDefaults() {}

    /** True for the sinks whose other system promises order: Kafka, and a FIFO queue of SQS. */
    public static boolean promisesOrder(WorkSpec spec) {
        CodeRef sink = spec.sink();
        return sink != null && promisesOrder(sink.name(), spec);
    }

    private static boolean promisesOrder(@Nullable String sink, WorkSpec spec) {
        return "kafka".equals(sink)
                || ("sqs".equals(sink)
                        && spec.config().getOrDefault("queue", "").endsWith(".fifo"));
    }

    /**
     * Earlier levels know only a user's plugin of this name. The sink orders no records without a
     * key.
     */
    public static boolean isKinesisSink(int level, WorkSpec spec) {
        return level >= FeatureLevel.KINESIS_SINK
                && "kinesis".equals(spec.get("sink"))
                && spec.account() != null
                && spec.config().containsKey("stream")
                && List.of("stream", "distribution").containsAll(spec.config().keySet());
    }

    /** Returns the document with its defaults. A mirror or a restore copies it unchanged. */
    public static WorkSpec resolve(int level, @Nullable WorkSpec now, WorkSpec next) {
        if (level < FeatureLevel.TEAMS || next.mirror() != null || next.restore() != null) {
            return next;
        }
        // Released logs gave a pinned sink no order, and their replay must agree.
        Predicate<WorkSpec> ordered =
                spec -> promisesOrder(spec.get("sink"), spec) || isKinesisSink(level, spec);
        if (newlyLacks("ordering", ordered, now, next)) {
            return next.with("ordering", "key");
        }
        // An older worker would take the checkpoint of several pages for a changed answer.
        return newlyLacks("config.pages", spec -> spec.hasSource("http"), now, next)
                ? next.with("config.pages", "follow").with(WorkerLevel.FIELD, WorkerLevel.VALUE)
                : next;
    }

    private static boolean newlyLacks(
            String field, Predicate<WorkSpec> type, @Nullable WorkSpec now, WorkSpec next) {
        Predicate<WorkSpec> lacks = type.and(spec -> spec.get(field) == null);
        return lacks.test(next) && (now == null || !lacks.test(now));
    }
}
