package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/** Turns the result of a stage method into the outputs of its task. */
final class StageResults {
    /**
     * One output of the method.
     *
     * @param name empty = the stage's only output
     * @param accessor of a record's component; null = the output is the whole result
     */
    private record Part(
            String name,
            ValueShape shape,
            boolean omissible,
            @Nullable Method accessor,
            Writer writer) {
        String nameIn(StageTask task) {
            return name.isEmpty() ? task.outputs().get(0) : name;
        }
    }

    private interface Writer {
        Event write(Object value, byte @Nullable [] key);
    }

    private final BeanMethod method;
    private final Function<Type, Codec<?>> json;
    private final UnaryOperator<String> texts;
    private final List<Part> parts = new ArrayList<>();
    private final boolean returnsOutcome;

    StageResults(BeanMethod method, Function<Type, Codec<?>> json, UnaryOperator<String> texts) {
        this.method = method;
        this.json = json;
        this.texts = texts;
        ResolvableType result =
                ResolvableType.forMethodReturnType(method.declared(), method.target());
        Class<?> type = result.toClass();
        StageOutput mark =
                AnnotatedElementUtils.findMergedAnnotation(method.declared(), StageOutput.class);
        returnsOutcome = StageOutcome.class.isAssignableFrom(type);
        boolean several = type.isAnnotationPresent(StageOutputs.class);
        if (!returnsOutcome && !several && type != void.class && type != Void.class) {
            add(result, mark, null);
        } else if (mark != null) {
            throw method.unfit(
                    "that returns " + type.getSimpleName() + " cannot have @StageOutput",
                    "Remove the annotation, or return the output's value.");
        } else if (several) {
            addComponents(type);
        }
    }

    private void addComponents(Class<?> type) {
        if (!type.isRecord()) {
            throw method.unfit(
                    "returns @StageOutputs that are no record",
                    "Make " + type.getSimpleName() + " a record.");
        }
        for (RecordComponent component : type.getRecordComponents()) {
            Method accessor = component.getAccessor();
            ReflectionUtils.makeAccessible(accessor);
            add(ResolvableType.forMethodReturnType(accessor), markOf(component), accessor);
        }
    }

    private static @Nullable StageOutput markOf(RecordComponent component) {
        StageOutput mark = component.getAnnotation(StageOutput.class);
        return mark == null ? component.getAccessor().getAnnotation(StageOutput.class) : mark;
    }

    private void add(ResolvableType type, @Nullable StageOutput mark, @Nullable Method accessor) {
        String given = mark == null ? "" : texts.apply(mark.name());
        String name = given.isEmpty() && accessor != null ? accessor.getName() : given;
        if (parts.stream().anyMatch(part -> part.name.equals(name))) {
            throw method.unfit("returns the output " + name + " twice", "Rename one component.");
        }
        ValueShape shape = ValueShape.of(type, method);
        checkValue(shape.element());
        boolean omissible =
                shape.optional()
                        || Values.returnsNullable(accessor == null ? method.declared() : accessor);
        Writer writer = writer(shape.type(), mark == null ? "" : texts.apply(mark.type()));
        parts.add(new Part(name, shape, omissible, accessor, writer));
    }

    private void checkValue(Class<?> type) {
        if ((type != Event.class && Values.isOfClient(type))
                || type.isAnnotationPresent(StageOutputs.class)) {
            throw method.unfit(
                    "cannot write " + type.getSimpleName() + " as an output",
                    "Return values or Events, one record with @StageOutputs, or one StageOutcome.");
        }
        if (type.isRecord()
                && Arrays.stream(type.getRecordComponents())
                        .anyMatch(each -> markOf(each) != null)) {
            throw method.unfit(
                    "would write " + type.getSimpleName() + " as one value",
                    "Mark the record with @StageOutputs.");
        }
    }

    private Writer writer(Type type, String eventType) {
        if (type == Event.class) {
            if (!eventType.isEmpty()) {
                throw method.unfit(
                        "cannot change the type of an Event",
                        "Remove the type from @StageOutput, and use Event.ofType.");
            }
            return (value, key) -> (Event) value;
        }
        @SuppressWarnings("unchecked") // the method's signature promises values of this type
        Codec<Object> codec = (Codec<Object>) Values.codec(type, json);
        if (eventType.isEmpty()) {
            return (value, key) -> Event.record(key, codec.encode(value));
        }
        String contentType = contentType(type);
        return (value, key) ->
                Event.ofType(eventType, codec.encode(value)).contentType(contentType).key(key);
    }

    private static String contentType(Type type) {
        if (type == byte[].class) {
            return "application/octet-stream";
        }
        return type == String.class ? "text/plain; charset=utf-8" : "application/json";
    }

    /** Throws if no result of the method could complete the task. */
    void check(StageTask task) {
        if (returnsOutcome) {
            return;
        }
        List<String> names = task.outputs();
        for (Part part : parts) {
            if (part.name.isEmpty() && names.size() != 1) {
                throw mismatch(
                        "returns one value, but the outputs are "
                                + names
                                + (names.isEmpty()
                                        ? "; return void"
                                        : "; return a record with @StageOutputs"));
            }
            if (!part.omissible
                    && !names.contains(part.nameIn(task))
                    && !task.dropsNewerOutputs()) {
                throw mismatch("returns " + part.name + ", but the outputs are " + names);
            }
        }
        task.declaredOutputs().forEach(output -> check(task, output));
    }

    private void check(StageTask task, StageTask.Output output) {
        Optional<Part> part =
                parts.stream().filter(each -> each.nameIn(task).equals(output.name())).findFirst();
        if (part.isPresent() ? part.get().shape.list() != output.many() : !output.optional()) {
            throw mismatch(
                    "must return the output "
                            + output.name()
                            + (output.many() ? " as a List" : " as a single value"));
        }
    }

    StageOutcome outcome(StageTask task, @Nullable Object result) {
        if (returnsOutcome) {
            return (StageOutcome) present(result, "its outcome");
        }
        StageOutcome.Done done = StageOutcome.done();
        for (Part part : parts) {
            String name = part.nameIn(task);
            Object value =
                    part.accessor == null
                            ? result
                            : ReflectionUtils.invokeMethod(
                                    part.accessor, present(result, "its outputs"));
            if (part.shape.optional()) {
                value = ((Optional<?>) present(value, name)).orElse(null);
            }
            if (value != null || !part.omissible) {
                done = with(done, part, task, present(value, name));
            }
        }
        return done;
    }

    private StageOutcome.Done with(
            StageOutcome.Done done, Part part, StageTask task, Object value) {
        String name = part.nameIn(task);
        // Nodes below feature level 20 do not add the key.
        byte[] key = task.needsOwnKeys(name) ? null : task.root().key();
        if (!part.shape.list()) {
            return done.output(name, part.writer.write(value, key));
        }
        List<Event> events = new ArrayList<>();
        for (Object each : (List<?>) value) {
            events.add(part.writer.write(present(each, "a record of " + name), key));
        }
        return done.outputs(name, events);
    }

    /** An accidental null must not choose a branch. */
    private Object present(@Nullable Object value, String subject) {
        if (value == null) {
            throw mismatch("returned null for " + subject);
        }
        return value;
    }

    private IllegalStateException mismatch(String problem) {
        return new IllegalStateException(method + " " + problem);
    }
}
