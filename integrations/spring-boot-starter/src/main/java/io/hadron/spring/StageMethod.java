package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.lang.reflect.Type;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Calls one stage method. */
final class StageMethod implements StageHandler {
    private final BeanMethod method;
    private final StageArguments arguments;
    private final StageResults results;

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
     * recorded. Only the attempt fails then: during a deployment another worker may fit. The same
     * holds for an unreadable record, whose rejection would begin a compensation at once.
     */
    @Override
    public StageOutcome handle(StageTask task) throws Exception {
        results.check(task);
        return results.outcome(task, method.call(arguments.of(task)));
    }
}
