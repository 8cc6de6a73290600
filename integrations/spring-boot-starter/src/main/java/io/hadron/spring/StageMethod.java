package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** Calls one stage method. */
final class StageMethod implements StageHandler {
    private static final Log LOG = LogFactory.getLog(StageMethod.class);

    private final BeanMethod method;
    private final StageArguments arguments;
    private final StageResults results;

    /**
     * @param texts resolves placeholders
     */
    StageMethod(BeanMethod method, Function<Class<?>, Codec<?>> json, UnaryOperator<String> texts) {
        this.method = method;
        this.arguments = new StageArguments(method, json, texts);
        this.results = new StageResults(method, json, texts);
    }

    /**
     * A method that does not fit the task's revision is not called, since its effect could not be
     * recorded. Only the attempt fails then: during a deployment another worker may fit.
     */
    @Override
    public StageOutcome handle(StageTask task) throws Exception {
        results.check(task);
        @Nullable Object[] values;
        try {
            values = arguments.of(task);
        } catch (StageArguments.Unreadable e) {
            // Each further attempt would get the same bytes.
            LOG.warn(method + " rejects " + task.pipeline() + " " + task.instance(), e);
            return StageOutcome.reject(String.valueOf(e.getMessage()));
        }
        return results.outcome(task, method.call(values));
    }
}
