package io.hadron.spring;

import io.hadron.client.Codec;
import io.hadron.client.GroupOptions;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Handler;
import io.hadron.client.Subscription;
import io.hadron.client.SubscriptionBuilder;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/** Subscribes the listener methods of all singleton beans while the application runs. */
final class Listeners implements SmartLifecycle {
    private static final List<String> MAPPERS =
            List.of(
                    "tools.jackson.databind.json.JsonMapper",
                    "com.fasterxml.jackson.databind.ObjectMapper");

    private final ApplicationContext context;
    private final HadronClient client;
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final ThreadLocal<Boolean> inListener = ThreadLocal.withInitial(() -> false);
    private volatile boolean running;

    Listeners(ApplicationContext context, HadronClient client) {
        this.context = context;
        this.client = client;
    }

    @Override
    public void start() {
        running = true;
        failures.clear();
        refuseOtherScopes();
        for (String name : context.getBeanNamesForType(Object.class, false, false)) {
            Class<?> type = context.getType(name, false);
            // An interface proxy hides the annotations of its target.
            if (type != null && (Proxy.isProxyClass(type) || !annotated(type).isEmpty())) {
                Object bean = context.getBean(name);
                annotated(AopUtils.getTargetClass(bean))
                        .forEach((method, listener) ->
                                subscribe(listener, new ListenerMethod(bean, method, this::json)));
            }
        }
    }

    private void refuseOtherScopes() {
        Set<String> singletons = Set.of(context.getBeanNamesForType(Object.class, false, false));
        for (String name : context.getBeanNamesForType(Object.class, true, false)) {
            // The proxy of a scoped bean is a singleton, and listens for its target.
            if (singletons.contains(name) || ScopedProxyUtils.isScopedTarget(name)) {
                continue;
            }
            Class<?> type = context.getType(name, false);
            if (type != null && !annotated(type).isEmpty()) {
                throw new IllegalStateException(
                        "the bean "
                                + name
                                + " has a @HadronListener but is not a singleton. Remove its"
                                + " scope, or move the method to a singleton.");
            }
        }
    }

    private static Map<Method, HadronListener> annotated(Class<?> type) {
        // The framework's own beans may refer to optional classes that are missing.
        if (type.getName().startsWith("org.springframework.")) {
            return Map.of();
        }
        return MethodIntrospector.selectMethods(
                type,
                (MethodIntrospector.MetadataLookup<HadronListener>)
                        method ->
                                AnnotatedElementUtils.findMergedAnnotation(
                                        method, HadronListener.class));
    }

    private Codec<?> json(Class<?> type) {
        ClassLoader loader = context.getClassLoader();
        for (String name : MAPPERS) {
            Object mapper =
                    ClassUtils.isPresent(name, loader)
                            ? mapper(ClassUtils.resolveClassName(name, loader))
                            : null;
            if (mapper != null) {
                return Codec.json(type, mapper);
            }
        }
        return Codec.json(type);
    }

    private @Nullable Object mapper(Class<?> type) {
        Object unique = context.getBeanProvider(type).getIfUnique();
        List<String> names = List.of(context.getBeanNamesForType(type));
        if (unique != null || names.isEmpty()) {
            return unique;
        }
        for (String usual : List.of("objectMapper", "jsonMapper")) {
            if (names.contains(usual)) {
                return context.getBean(usual);
            }
        }
        throw new IllegalStateException(
                "a @HadronListener cannot choose among the JSON mappers "
                        + names
                        + ". Mark one as @Primary.");
    }

    private void subscribe(HadronListener listener, Handler handler) {
        String group = resolved(listener.group());
        SubscriptionBuilder builder =
                client.subscription(resolved(listener.stream()))
                        .group(group)
                        .maxInFlight(listener.maxInFlight());
        if (listener.parallelism() != 0) {
            builder.parallelism(listener.parallelism());
        }
        if (listener.createGroup()) {
            GroupOptions options =
                    GroupOptions.defaults().withMaxDeliveries(listener.maxDeliveries());
            String letters = resolved(listener.deadLetter());
            builder.createGroup(letters.isEmpty() ? options : options.withDeadLetter(letters));
        }
        Subscription subscription =
                builder.handle(delivery -> {
                    inListener.set(true);
                    return handler.handle(delivery);
                });
        subscriptions.add(subscription);
        // The thread also keeps an application without a web server alive.
        Thread watch = new Thread(() -> watch(group, subscription), "hadron-listener-" + group);
        watch.setDaemon(false);
        watch.start();
    }

    private void watch(String group, Subscription subscription) {
        try {
            subscription.await();
        } catch (HadronException e) {
            failures.add("the listener of " + group + " has ended: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String resolved(String text) {
        return context.getEnvironment().resolveRequiredPlaceholders(text);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void stop() {
        if (inListener.get()) {
            // Another thread would wait for the listener that is stopping the application.
            subscriptions.forEach(Subscription::close);
        } else {
            Executor ownThread = task -> new Thread(task, "hadron-listener-close").start();
            CompletableFuture.allOf(
                            subscriptions.stream()
                                    .map(each -> CompletableFuture.runAsync(each::close, ownThread))
                                    .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
        subscriptions.clear();
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
