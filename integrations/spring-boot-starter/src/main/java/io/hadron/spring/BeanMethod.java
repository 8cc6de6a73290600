package io.hadron.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/** An annotated method of a bean. A call passes the bean's proxies, and ends with the work. */
final class BeanMethod {
    private final Object bean;
    private final Method declared;
    private final Method invocable;
    private final Class<?> target;
    private final Class<? extends Annotation> annotation;

    BeanMethod(Object bean, Method declared, Class<? extends Annotation> annotation) {
        this.bean = bean;
        this.declared = declared;
        this.annotation = annotation;
        this.target = AopProxyUtils.ultimateTargetClass(bean);
        if (AnnotatedElementUtils.hasAnnotation(declared, Async.class)
                || AnnotatedElementUtils.hasAnnotation(target, Async.class)
                || hasAsyncAdvice(bean, declared, target)) {
            throw unfit(
                    "must not be @Async, which would report success before the work is done",
                    "Remove @Async; the calls already run in parallel.");
        }
        // The call would run on the proxy, without its advice and with empty fields.
        if (AopUtils.isCglibProxy(bean)
                && Modifier.isFinal(declared.getModifiers())
                && !Modifier.isStatic(declared.getModifiers())) {
            throw unfit("of a proxied bean must not be final", "Remove the modifier.");
        }
        if (AopUtils.isCglibProxy(bean) && isHiddenFrom(bean.getClass(), declared)) {
            throw unfit(
                    "that a proxied bean inherits from another package must be public or protected",
                    "Add the modifier.");
        }
        this.invocable = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(invocable);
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

    private static boolean isHiddenFrom(Class<?> proxy, Method method) {
        return (method.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC))
                        == 0
                && !method.getDeclaringClass().getPackageName().equals(proxy.getPackageName());
    }

    Method declared() {
        return declared;
    }

    /** Returns the class behind the proxies, which binds the method's type variables. */
    Class<?> target() {
        return target;
    }

    /** Returns the error that fails the start. */
    IllegalStateException unfit(String problem, String advice) {
        return new IllegalStateException(
                "a @"
                        + annotation.getSimpleName()
                        + " "
                        + problem
                        + ": "
                        + declared
                        + ". "
                        + advice);
    }

    @Nullable Object call(@Nullable Object[] arguments) throws Exception {
        try {
            return invocable.invoke(bean, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw e.getCause() instanceof Exception thrown ? thrown : e;
        }
    }

    /** Returns a short name, since a timeline cuts its reasons. */
    @Override
    public String toString() {
        return declared.getDeclaringClass().getSimpleName() + "." + declared.getName();
    }
}
