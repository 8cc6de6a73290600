package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** Calls one stage method. */
final class StageMethod implements StageHandler {
    private static final Log LOG = LogFactory.getLog(StageMethod.class);
    private static final Duration MISFIT_DELAY = Duration.ofSeconds(10);

    private final BeanMethod method;
    private final StageArguments arguments;
    private final StageResults results;
    private final Set<Long> toldRevisions = ConcurrentHashMap.newKeySet();

    /**
     * @param texts resolves placeholders
     */
    StageMethod(BeanMethod method, Function<Type, Codec<?>> json, UnaryOperator<String> texts) {
        this.method = method;
        this.arguments = new StageArguments(method, json, texts);
        this.results = new StageResults(method, json, texts);
    }

    /**
     * A method that does not fit the task's revision is not called, since its effect could not be
     * recorded. The task is postponed then: during a deployment another worker may fit. An
     * unreadable record fails only the attempt, since a rejection would begin a compensation at
     * once.
     */
    @Override
    public StageOutcome handle(StageTask task) throws Exception {
        @Nullable Object[] values;
        try {
            results.check(task);
            values = arguments.of(task);
        } catch (IllegalStateException misfit) {
            String reason = String.valueOf(misfit.getMessage());
            if (toldRevisions.add(task.revision())) {
                LOG.error(
                        "Tasks of revision "
                                + task.revision()
                                + " wait for another worker, because "
                                + reason);
            }
            return StageOutcome.later(MISFIT_DELAY, reason);
        }
        Object result = method.call(values);
        try {
            return results.outcome(task, result);
        } catch (RuntimeException e) {
            LOG.error("The result of " + method + " cannot be stored", e);
            return StageOutcome.unusable(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }
}
