package io.hadron.spring;

import io.hadron.client.BatchHandler;
import io.hadron.client.Codec;
import io.hadron.client.GroupOptions;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Handler;
import io.hadron.client.StageBuilder;
import io.hadron.client.StageHandler;
import io.hadron.client.Subscription;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.proto.ErrorCode;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/** Runs the listener and stage methods of all singleton beans while the application runs. */
final class Listeners implements SmartLifecycle {
    private static final Log LOG = LogFactory.getLog(Listeners.class);
    private static final long STAGE_RETRY_MS = 2_000;
    private static final int ROUNDS_PER_WARNING = 30;

    private final ConfigurableApplicationContext context;
    private final HadronClient client;
    private final ListenerBeans beans;
    private final Map<String, Method> firstOfGroup = new ConcurrentHashMap<>();
    private final Map<String, Method> firstOfStage = new ConcurrentHashMap<>();
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final ThreadLocal<Boolean> inListener = ThreadLocal.withInitial(() -> false);
    private volatile boolean running;
    private boolean started;
    private final List<MissingStage> awaited = new ArrayList<>();

    private record MissingStage(IllegalStateException failure, Runnable start) {}

    Listeners(ConfigurableApplicationContext context, HadronClient client, ListenerBeans beans) {
        this.context = context;
        this.client = client;
        this.beans = beans;
    }

    @Override
    public void start() {
        running = true;
        failures.clear();
        awaited.clear();
        started = false;
        // All are checked first, so that an application with an unfit listener takes no message.
        List<Runnable> starts = new ArrayList<>();
        beans.findAll((bean, type) -> starts.addAll(prepare(bean, type)));
        starts.forEach(Runnable::run);
        if (subscriptions.isEmpty() && !awaited.isEmpty()) {
            throw awaited.get(0).failure;
        }
        awaited.forEach(this::awaitStage);
        started = true;
        beans.follow((bean, type) -> prepare(bean, type).forEach(Runnable::run));
    }

    /** Checks the listeners of a bean, and returns the steps that subscribe them. */
    private List<Runnable> prepare(Object bean, Class<?> type) {
        List<Runnable> starts = new ArrayList<>();
        beans.listenersOf(type)
                .forEach((method, annotations) -> {
                    for (Annotation each : annotations) {
                        starts.add(
                                each instanceof HadronStage stage
                                        ? prepareStage(bean, method, stage)
                                        : prepareListener(bean, method, (HadronListener) each));
                    }
                });
        return starts;
    }

    private Runnable prepareStage(Object bean, Method declared, HadronStage stage) {
        BeanMethod method = new BeanMethod(bean, declared, HadronStage.class);
        Mappers mappers = new Mappers(context, HadronStage.class);
        StageHandler handler =
                new StageMethod(
                        method,
                        value -> mappers.codec(value, resolved(stage.mapper())),
                        this::resolved);
        String pipeline = resolved(stage.pipeline());
        String stageName = resolved(stage.stage());
        String name = (pipeline.contains("/") ? "" : "default/") + pipeline + "/" + stageName;
        Method first = firstOfStage.putIfAbsent(name, declared);
        if (first != null && !first.equals(declared)) {
            throw method.unfit(
                    "shares " + name + " with " + first,
                    "Keep one method, since each task would go to only one of them.");
        }
        StageBuilder builder = client.stage(pipeline, stageName).maxInFlight(stage.maxInFlight());
        new Timings(method, this::resolved)
                .healthCheck(stage.heartbeat(), stage.missedBeats(), builder::healthCheck);
        return () -> {
            try {
                work(builder, name, handler);
            } catch (HadronException e) {
                IllegalStateException failure =
                        new IllegalStateException(
                                "the @HadronStage " + declared + " cannot start: " + e.getMessage(),
                                e);
                if (e.code() != ErrorCode.UNKNOWN_STAGE || started) {
                    throw failure;
                }
                awaited.add(new MissingStage(failure, () -> work(builder, name, handler)));
            }
        };
    }

    /** A stage may be in a revision that is not applied yet, or forgotten. Other methods go on. */
    private void awaitStage(MissingStage stage) {
        Thread thread =
                new Thread(
                        () -> {
                            for (int round = 0; running; round++) {
                                if (round % ROUNDS_PER_WARNING == 0) {
                                    LOG.warn(stage.failure.getMessage() + " Trying again.");
                                }
                                try {
                                    Thread.sleep(STAGE_RETRY_MS);
                                    if (running) {
                                        stage.start.run();
                                    }
                                    return;
                                } catch (HadronException e) {
                                    LOG.debug("The stage is still missing", e);
                                } catch (InterruptedException e) {
                                    return;
                                }
                            }
                        },
                        "hadron-missing-stage");
        thread.setDaemon(true);
        thread.start();
    }

    private void work(StageBuilder builder, String name, StageHandler handler) {
        Subscription worker =
                builder.handle(task -> {
                    inListener.set(true);
                    return handler.handle(task);
                });
        keep("worker", name, worker);
    }

    private Runnable prepareListener(Object bean, Method method, HadronListener listener) {
        Mappers mappers = new Mappers(context, HadronListener.class);
        Function<Type, Codec<?>> json = value -> mappers.codec(value, resolved(listener.mapper()));
        String group = resolved(listener.group());
        SubscriptionBuilder builder = builder(listener, group);
        Method first = firstOfGroup.putIfAbsent(resolved(listener.stream()) + " " + group, method);
        if (first != null && !first.equals(method)) {
            LOG.warn(
                    "Each message of the group "
                            + group
                            + " goes to only one of "
                            + first
                            + " and "
                            + method
                            + ". Give each @HadronListener its own group if both need all messages.");
        }
        BeanMethod target = new BeanMethod(bean, method, HadronListener.class);
        Timings timings = new Timings(target, this::resolved);
        timings.healthCheck(listener.heartbeat(), listener.missedBeats(), builder::healthCheck);
        if (listener.batchSize() == 0 && listener.batchWait().isEmpty()) {
            Handler handler = new ListenerMethod(bean, method, json);
            return () -> subscribe(builder, group, handler);
        }
        Duration wait = timings.batchWait(listener);
        BatchHandler handler = new BatchMethod(target, json);
        BatchHandler marked =
                batch -> {
                    inListener.set(true);
                    handler.handle(batch);
                };
        return () ->
                keep("listener", group, builder.handleBatches(listener.batchSize(), wait, marked));
    }

    private SubscriptionBuilder builder(HadronListener listener, String group) {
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
        return builder;
    }

    private void subscribe(SubscriptionBuilder builder, String group, Handler handler) {
        Subscription subscription =
                builder.handle(delivery -> {
                    inListener.set(true);
                    return handler.handle(delivery);
                });
        keep("listener", group, subscription);
    }

    private void keep(String kind, String name, Subscription subscription) {
        subscriptions.add(subscription);
        // The thread also keeps an application without a web server alive.
        Thread watch =
                new Thread(
                        () -> watch("the " + kind + " of " + name, subscription),
                        "hadron-" + kind + "-" + name);
        watch.setDaemon(false);
        watch.start();
    }

    private void watch(String subject, Subscription subscription) {
        try {
            subscription.await();
        } catch (HadronException e) {
            String failure = subject + " has ended: " + e.getMessage();
            failures.add(failure);
            LOG.error(failure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String resolved(String text) {
        String value = new EmbeddedValueResolver(context.getBeanFactory()).resolveStringValue(text);
        // Without a configurer for placeholders, Spring leaves unknown ones in the text.
        return context.getEnvironment().resolveRequiredPlaceholders(value == null ? "" : value);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void stop() {
        beans.follow(null);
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
