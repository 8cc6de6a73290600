package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.Delivery;
import io.hadron.client.Handler;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;

/** Calls one listener method. */
final class ListenerMethod implements Handler {
    private final BeanMethod method;
    private final List<Function<Message, @Nullable Object>> arguments = new ArrayList<>();

    ListenerMethod(Object bean, Method declared, Function<Type, Codec<?>> json) {
        // A future would be acked before its work is done.
        if (declared.getReturnType() != void.class
                && !Outcome.class.isAssignableFrom(declared.getReturnType())) {
            throw new IllegalStateException(
                    "a @HadronListener must return void or Outcome: " + declared);
        }
        this.method = new BeanMethod(bean, declared, HadronListener.class);
        for (Parameter each : declared.getParameters()) {
            Type parameter =
                    GenericTypeResolver.resolveType(each.getParameterizedType(), method.target());
            if (isNoValue(each)) {
                throw new IllegalStateException(
                        "a @HadronListener takes only the value and the Delivery, which has the"
                                + " headers and transactions. Remove the parameter "
                                + each
                                + " of "
                                + declared);
            }
            if (!(parameter instanceof Class<?> type)) {
                throw new IllegalStateException(
                        "a @HadronListener cannot take the generic type "
                                + parameter
                                + "; use an array or a record: "
                                + declared);
            }
            arguments.add(Values.reader(type, Values.isNullable(each), json));
        }
    }

    /** Listeners of other brokers take such parameters. Here they would be read from the value. */
    private static boolean isNoValue(Parameter parameter) {
        Class<?> type = parameter.getType();
        boolean ofClient = Values.isOfClient(type) && !type.isRecord() && !type.isEnum();
        return (ofClient && type != Delivery.class && type != Message.class)
                || Values.isHeader(parameter);
    }

    @Override
    public Outcome handle(Delivery delivery) throws Exception {
        Object result =
                method.call(arguments.stream().map(argument -> argument.apply(delivery)).toArray());
        return method.declared().getReturnType() == void.class
                ? Outcome.ack()
                : (Outcome) Objects.requireNonNull(result, "the listener returned null");
    }
}
