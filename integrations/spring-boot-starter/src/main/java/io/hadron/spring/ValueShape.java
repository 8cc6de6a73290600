package io.hadron.spring;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.springframework.core.ResolvableType;

/** The type of a stage's input or output: {@code T} or {@code List<T>}, bare or in an Optional. */
record ValueShape(Class<?> element, boolean list, boolean optional) {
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
                || single.hasGenerics()
                || element.getName().startsWith(Optional.class.getName())) {
            throw method.unfit(
                    "cannot convert the type " + whole,
                    "Use a class without type parameters, or a List or an Optional of it.");
        }
        return new ValueShape(element, list, optional);
    }
}
