package io.hadron.spring;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.springframework.core.ResolvableType;

/**
 * The type of a stage's input or output: {@code T} or {@code List<T>}, bare or in an Optional.
 *
 * @param element the class of {@code T}
 * @param type {@code T} with its type arguments
 */
record ValueShape(Class<?> element, Type type, boolean list, boolean optional) {
    /** Ends the descent into a recursive bound, such as {@code T extends List<T>}. */
    private static final int DEEPEST = 8;

    static ValueShape of(ResolvableType whole, BeanMethod method) {
        boolean optional = whole.resolve() == Optional.class;
        ResolvableType present = optional ? whole.getGeneric(0) : whole;
        boolean list = present.resolve() == List.class;
        ResolvableType single = list ? present.getGeneric(0) : present;
        Class<?> element = single.toClass();
        if (Future.class.isAssignableFrom(element)
                || CompletionStage.class.isAssignableFrom(element)) {
            throw method.unfit(
                    "cannot use a future",
                    "Wait for its result; the calls already run in parallel.");
        }
        // An empty OptionalInt would be written as a value, and so count as present.
        if (element == Object.class
                || !isData(single, 0)
                || element.getName().startsWith(Optional.class.getName())) {
            throw method.unfit(
                    "cannot convert the type " + whole,
                    "Use a class without type parameters, or a record, a Map or a collection of your own values.");
        }
        return new ValueShape(element, bound(single).getType(), list, optional);
    }

    /** Other generic types, such as a Mono or a Callable, would be written without being run. */
    private static boolean isData(ResolvableType type, int depth) {
        Class<?> raw = type.toClass();
        if (depth > DEEPEST || (depth > 0 && Values.isOfClient(raw))) {
            return false;
        }
        if (type.isArray()) {
            return !type.getComponentType().hasGenerics();
        }
        boolean container =
                raw.isRecord()
                        || Map.class.isAssignableFrom(raw)
                        || Collection.class.isAssignableFrom(raw);
        return Arrays.stream(type.getGenerics())
                .allMatch(each -> container && isData(each, depth + 1));
    }

    /** Replaces type variables and wildcards, since the mapper does not know the bean. */
    private static ResolvableType bound(ResolvableType type) {
        if (!type.hasGenerics()) {
            return ResolvableType.forClass(type.toClass());
        }
        return ResolvableType.forClassWithGenerics(
                type.toClass(),
                Arrays.stream(type.getGenerics())
                        .map(ValueShape::bound)
                        .toArray(ResolvableType[]::new));
    }
}
