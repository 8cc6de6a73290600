package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.Message;
import io.hadron.client.StageTask;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;

/** Makes the arguments of a stage method from a task. */
final class StageArguments {
    private interface Argument {
        @Nullable Object of(StageTask task);
    }

    private interface Reader {
        @Nullable Object read(String subject, Message message);
    }

    private final BeanMethod method;
    private final Function<Type, Codec<?>> json;
    private final UnaryOperator<String> texts;
    private final List<Argument> arguments = new ArrayList<>();
    private boolean readsEvent;

    StageArguments(BeanMethod method, Function<Type, Codec<?>> json, UnaryOperator<String> texts) {
        this.method = method;
        this.json = json;
        this.texts = texts;
        // These parameters also have the annotations of an interface's method.
        for (MethodParameter each : new AnnotatedMethod(method.declared()).getMethodParameters()) {
            arguments.add(argument(each));
        }
    }

    @Nullable Object[] of(StageTask task) {
        return arguments.stream().map(argument -> argument.of(task)).toArray();
    }

    private Argument argument(MethodParameter parameter) {
        StageInput input = parameter.getParameterAnnotation(StageInput.class);
        boolean item = parameter.hasParameterAnnotation(StageItem.class);
        boolean index = parameter.hasParameterAnnotation(StageIndex.class);
        if ((item && index) || (input != null && (item || index))) {
            throw method.unfit(
                    "has two sources for " + parameter.getParameter(),
                    "Keep one of @StageInput, @StageItem and @StageIndex.");
        }
        if (Values.isHeader(parameter.getParameter())) {
            throw method.unfit("cannot take a @Header", "Take the Message, which has the headers.");
        }
        if (index) {
            return index(parameter.getParameterType());
        }
        ValueShape shape =
                ValueShape.of(
                        ResolvableType.forMethodParameter(
                                method.declared(), parameter.getParameterIndex(), method.target()),
                        method);
        boolean nullable = !shape.optional() && Values.isNullable(parameter.getParameter());
        if (input != null) {
            return input(texts.apply(input.value()), shape, nullable);
        }
        if (shape.list() || shape.optional()) {
            throw method.unfit(
                    "takes a List or an Optional only as a dependency",
                    "Add @StageInput(\"stage.output\"), or use an array for a JSON array.");
        }
        if (item) {
            Reader reader = reader(shape, nullable);
            return task -> reader.read("the item", withItem(task).item());
        }
        return unmarked(shape, nullable);
    }

    private Argument index(Class<?> type) {
        if (type != int.class && type != Integer.class) {
            throw method.unfit("cannot take the index as " + type.getName(), "Use an int.");
        }
        return task -> withItem(task).index();
    }

    private StageTask withItem(StageTask task) {
        if (!task.hasItem()) {
            throw mismatch("takes an item or its index, but the stage has no 'each'");
        }
        return task;
    }

    private Argument unmarked(ValueShape shape, boolean nullable) {
        Class<?> type = shape.element();
        if (type == StageTask.class) {
            return task -> task;
        }
        if (type == StageTask.Cause.class) {
            return task ->
                    task.cause()
                            .orElseThrow(() ->
                                    mismatch("takes a Cause, but the stage has no 'onFailure'"));
        }
        Reader reader = reader(shape, nullable);
        if (type != Message.class) {
            // A lenient mapper would read the event into any class, and leave the fields empty.
            if (readsEvent) {
                throw method.unfit(
                        "has two parameters for the event",
                        "Mark one with @StageInput, @StageItem or @StageIndex.");
            }
            readsEvent = true;
        }
        return task -> reader.read("the event", task.root());
    }

    private Argument input(String name, ValueShape shape, boolean nullable) {
        if (name.indexOf('.') <= 0 || name.endsWith(".")) {
            throw method.unfit(
                    "has the malformed input '" + name + "'", "Write it as stage.output.");
        }
        Reader reader = reader(shape, nullable && !shape.list());
        return task -> {
            Message single = task.inputs().get(name);
            List<Message> list = task.inputLists().get(name);
            if (single == null && list == null) {
                checkAbsent(task, name, shape.optional() || nullable);
                return shape.optional() ? Optional.empty() : null;
            }
            if (shape.list() != (list != null)) {
                throw mismatch(
                        "must take " + name + (shape.list() ? " as a single value" : " as a List"));
            }
            Object value =
                    list == null
                            ? reader.read(name, task.input(name))
                            : IntStream.range(0, list.size())
                                    .mapToObj(i -> reader.read(name + "[" + i + "]", list.get(i)))
                                    .collect(Collectors.toCollection(ArrayList::new));
            return shape.optional() ? Optional.ofNullable(value) : value;
        };
    }

    /** A misspelt name must not look like an absent output. */
    private void checkAbsent(StageTask task, String name, boolean allowed) {
        if (!task.dependencies().contains(name)) {
            throw mismatch("takes " + name + ", but the dependencies are " + task.dependencies());
        }
        if (!allowed) {
            throw mismatch("must take " + name + " as an Optional, since it is absent");
        }
    }

    private Reader reader(ValueShape shape, boolean nullable) {
        Class<?> type = shape.element();
        if (type != Message.class && Values.isOfClient(type)) {
            throw method.unfit(
                    "cannot read a record as " + type.getSimpleName(),
                    "Take a Message, a byte[], a String or a class of your own.");
        }
        Function<Message, @Nullable Object> values = Values.reader(shape.type(), nullable, json);
        return (subject, message) -> {
            try {
                return values.apply(message);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        subject
                                + " cannot be read as "
                                + type.getSimpleName()
                                + ": "
                                + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
                        e);
            }
        };
    }

    private IllegalStateException mismatch(String problem) {
        return new IllegalStateException(method + " " + problem);
    }
}
