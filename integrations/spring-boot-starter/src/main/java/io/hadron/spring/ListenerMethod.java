package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.Delivery;
import io.hadron.client.Handler;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/** Calls one listener method. */
final class ListenerMethod implements Handler {
    private static final String HEADER = "org.springframework.messaging.handler.annotation.Header";

    private final Object bean;
    private final Method method;
    private final List<Function<Delivery, @Nullable Object>> arguments = new ArrayList<>();

    ListenerMethod(Object bean, Method declared, Function<Class<?>, Codec<?>> json) {
        // A future would be acked before its work is done.
        if (declared.getReturnType() != void.class
                && !Outcome.class.isAssignableFrom(declared.getReturnType())) {
            throw new IllegalStateException(
                    "a @HadronListener must return void or Outcome: " + declared);
        }
        Class<?> target = AopProxyUtils.ultimateTargetClass(bean);
        if (AnnotatedElementUtils.hasAnnotation(declared, Async.class)
                || AnnotatedElementUtils.hasAnnotation(target, Async.class)
                || hasAsyncAdvice(bean, declared, target)) {
            throw new IllegalStateException(
                    "a @HadronListener must not be @Async, which would ack before the work is done: "
                            + declared
                            + ". Remove @Async; listeners already run in parallel.");
        }
        // The call would run on the proxy, without its advice and with empty fields.
        if (AopUtils.isCglibProxy(bean)
                && Modifier.isFinal(declared.getModifiers())
                && !Modifier.isStatic(declared.getModifiers())) {
            throw new IllegalStateException(
                    "a @HadronListener of a proxied bean must not be final: " + declared);
        }
        if (AopUtils.isCglibProxy(bean) && isHiddenFrom(bean.getClass(), declared)) {
            throw new IllegalStateException(
                    "a @HadronListener that a proxied bean inherits from another package must be"
                            + " public or protected: "
                            + declared);
        }
        this.bean = bean;
        this.method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
        for (Parameter each : declared.getParameters()) {
            Type parameter = GenericTypeResolver.resolveType(each.getParameterizedType(), target);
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
            arguments.add(argument(type, isNullable(each), json));
        }
    }

    /** Spring also detaches methods with EJB's annotation, or with one of the application. */
    private static boolean hasAsyncAdvice(Object bean, Method method, Class<?> target) {
        return bean instanceof Advised proxy
                && Arrays.stream(proxy.getAdvisors())
                        .anyMatch(each ->
                                each.getAdvice() instanceof AsyncExecutionInterceptor
                                        && each instanceof PointcutAdvisor advisor
                                        && advisor.getPointcut()
                                                .getMethodMatcher()
                                                .matches(method, target));
    }

    /** Listeners of other brokers take such parameters. Here they would be read from the value. */
    private static boolean isNoValue(Parameter parameter) {
        Class<?> type = parameter.getType();
        boolean ofClient =
                type.getPackageName().equals(Delivery.class.getPackageName())
                        && !type.isRecord()
                        && !type.isEnum();
        return (ofClient && type != Delivery.class && type != Message.class)
                || Arrays.stream(parameter.getAnnotations())
                        .anyMatch(each -> each.annotationType().getName().startsWith(HEADER));
    }

    private static boolean isHiddenFrom(Class<?> proxy, Method method) {
        return (method.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC))
                        == 0
                && !method.getDeclaringClass().getPackageName().equals(proxy.getPackageName());
    }

    private static Function<Delivery, @Nullable Object> argument(
            Class<?> type, boolean nullable, Function<Class<?>, Codec<?>> json) {
        if (type == Delivery.class || type == Message.class) {
            return delivery -> delivery;
        }
        Codec<?> codec =
                type == byte[].class
                        ? Codec.<byte[]>of(bytes -> bytes, bytes -> bytes)
                        : type == String.class ? Codec.text() : json.apply(type);
        return delivery -> {
            if (delivery.valueBuffer() != null) {
                return delivery.decode(codec);
            }
            if (delivery.keyBuffer() != null && !delivery.isTombstone()) {
                throw new IllegalArgumentException(
                        "the dead letter was too large, and lacks its value");
            }
            if (!nullable) {
                throw new IllegalArgumentException(
                        "the record has no value; mark the parameter @Nullable to receive tombstones");
            }
            return null;
        };
    }

    /** Spring 6 does not see annotations of the type, such as JSpecify's. */
    private static boolean isNullable(Parameter parameter) {
        return MethodParameter.forParameter(parameter).isOptional()
                || Arrays.stream(parameter.getAnnotatedType().getAnnotations())
                        .anyMatch(each -> each.annotationType().getSimpleName().equals("Nullable"));
    }

    @Override
    public Outcome handle(Delivery delivery) throws Exception {
        try {
            Object result =
                    method.invoke(
                            bean,
                            arguments.stream().map(argument -> argument.apply(delivery)).toArray());
            return method.getReturnType() == void.class
                    ? Outcome.ack()
                    : (Outcome) Objects.requireNonNull(result, "the listener returned null");
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw e.getCause() instanceof Exception thrown ? thrown : e;
        }
    }
}
