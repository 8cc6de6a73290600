package io.hadron.client.internal.pipeline;

import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceRecord;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An instance at the end of a wait.
 *
 * @param outputs reads the outputs whose names, as {@code stage.output}, pass a test. It blocks
 *     unless they have come with the instance
 */
public record AwaitedInstance(
        InstanceInfo info, Function<Predicate<String>, List<InstanceRecord>> outputs) {}
