package io.hadron.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.hadron.client.Codec;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Handler;
import io.hadron.client.StageHandler;
import io.hadron.client.StageTask;
import io.hadron.client.Transaction;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableAsync;

/** The ways in which a bean can come about, with a client that only collects the handlers. */
@Tag("slow")
class DiscoveryTest {
    private static final List<Object> CALLS = new CopyOnWriteArrayList<>();

    private final AnnotationConfigApplicationContext context =
            new AnnotationConfigApplicationContext();
    private final List<Handler> handlers = new ArrayList<>();
    private final List<StageHandler> stages = new ArrayList<>();
    private final List<Object> streams = new ArrayList<>();

    interface Billing {
        void bill(String order);
    }

    abstract static class Annotated {
        @HadronListener(stream = "orders", group = "billing")
        public void bill(String order) {
            CALLS.add(order);
        }
    }

    static class Biller extends Annotated implements Billing {}

    static class BehindInterface {
        @Bean
        Billing billing() {
            return new Biller();
        }

        @Bean
        Runnable unrelated() {
            CALLS.add("a bean without a listener has not stayed lazy");
            return () -> {};
        }
    }

    static class Product implements FactoryBean<Billing> {
        @Override
        public Billing getObject() {
            return new Biller();
        }

        @Override
        public Class<?> getObjectType() {
            return Billing.class;
        }
    }

    static class ListeningFactory extends Annotated implements FactoryBean<String> {
        @Override
        public String getObject() {
            return "product";
        }

        @Override
        public Class<?> getObjectType() {
            return String.class;
        }
    }

    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Scoped extends Annotated {}

    abstract static class OfAnyType<T> {
        @HadronListener(stream = "orders", group = "billing")
        void bill(T order) {
            CALLS.add(order);
        }
    }

    static class OfText extends OfAnyType<String> {}

    interface WithDefault {
        @HadronListener(stream = "#{'${shop.stream:order}' + 's'}", group = "billing")
        default void bill(String order) {
            CALLS.add(order);
        }
    }

    static class ByExpression implements WithDefault {}

    @ParameterizedTest
    @ValueSource(
            classes = {
                Biller.class,
                BehindInterface.class,
                Product.class,
                ListeningFactory.class,
                Scoped.class,
                OfText.class,
                ByExpression.class
            })
    void aListenerRunsOnceAlthoughAllBeansAreLazy(Class<?> bean) throws Exception {
        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
        start(bean);
        assertThat(deliver("order")).containsExactly("order");
        assertThat(streams).containsExactly("orders");
    }

    @ParameterizedTest
    @ValueSource(classes = {Product.class, ListeningFactory.class, Scoped.class})
    void aListenerRunsOnceAfterARestart(Class<?> bean) throws Exception {
        start(bean);
        context.stop();
        handlers.clear();
        context.start();
        assertThat(deliver("order")).containsExactly("order");
    }

    /** Wraps a bean twice, the second time in a proxy that Spring cannot look into. */
    static class Wrapping implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof Billing)) {
                return bean;
            }
            Billing inner = (Billing) new ProxyFactory(bean).getProxy();
            return fake(
                    Billing.class,
                    (method, arguments) -> {
                        inner.bill("advised " + arguments[0]);
                        return null;
                    });
        }
    }

    @Test
    void aCallPassesAllProxies() throws Exception {
        start(Wrapping.class, Biller.class);
        assertThat(deliver("order")).containsExactly("advised order");
    }

    @Test
    void aBeanThatIsCreatedLaterListensFromThenOn() throws Exception {
        start(Wrapping.class);
        context.registerBean("late", Billing.class, Biller::new);
        context.getBean("late");
        assertThat(deliver("order")).containsExactly("advised order");
    }

    static class Packer implements Packing {
        @Override
        @HadronStage(pipeline = "fulfil", stage = "pack")
        public void pack(String order) {
            CALLS.add(order);
        }
    }

    interface Packing {
        void pack(String order);
    }

    static class HiddenStage {
        @Bean
        Packing packing() {
            return (Packing) new ProxyFactory(new Packer()).getProxy();
        }
    }

    @Test
    void aStageOfALazyProxyIsFound() throws Exception {
        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
        start(HiddenStage.class);
        for (StageHandler stage : stages) {
            stage.handle(StageTask.of(Event.record(null, "order")));
        }
        assertThat(CALLS).containsExactly("order");
    }

    static class SameStage {
        @HadronStage(pipeline = "fulfil", stage = "pack")
        void pack() {}

        @HadronStage(pipeline = "default/fulfil", stage = "pack")
        void ship() {}
    }

    record Order(int totalCents) {}

    static class OwnMapper {
        @Bean
        ObjectMapper objectMapper() {
            return new ObjectMapper();
        }

        @Bean
        ObjectMapper partner() {
            return new ObjectMapper()
                    .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        }

        @HadronListener(stream = "orders", group = "billing", mapper = "partner")
        void bill(Order order) {
            CALLS.add(order);
        }
    }

    @Test
    void aListenerMayNameItsMapper() throws Exception {
        start(OwnMapper.class);
        assertThat(deliver("{\"total_cents\": 7}")).containsExactly(new Order(7));
    }

    @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class OfRequest extends Annotated {}

    static class HiddenPrototype {
        @Bean
        @Scope("prototype")
        Billing billing() {
            return new Biller();
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Background {}

    @Background
    @EnableAsync(annotation = Background.class)
    static class Detached extends Annotated {}

    static class WantsTransaction {
        @HadronListener(stream = "orders", group = "billing")
        void bill(String order, Transaction transaction) {}
    }

    static class UnknownPlaceholder {
        @HadronListener(stream = "orders", group = "${shop.group}")
        void bill(String order) {}
    }

    @ParameterizedTest
    @CsvSource({
        "OfRequest, exists only within a request",
        "HiddenPrototype, is not a singleton",
        "Detached, must not be @Async",
        "WantsTransaction, Remove the parameter",
        "SameStage, Keep one method",
        "UnknownPlaceholder, shop.group"
    })
    void anUnfitListenerFailsTheStartBeforeAnyOtherListens(String bean, String reason)
            throws Exception {
        Class<?> unfit = Class.forName(getClass().getName() + "$" + bean);
        assertThatThrownBy(() -> start(ByExpression.class, unfit)).hasStackTraceContaining(reason);
        assertThat(handlers).isEmpty();
    }

    @AfterEach
    void close() {
        context.close();
        CALLS.clear();
    }

    private void start(Class<?>... beans) {
        // Both versions of the health API are on this class path.
        context.getEnvironment()
                .getPropertySources()
                .addFirst(
                        new MapPropertySource(
                                "test", Map.of("management.health.hadron.enabled", "false")));
        context.getBeanFactory()
                .registerSingleton("client", fake(HadronClient.class, this::answer));
        context.register(beans);
        context.register(HadronAutoConfiguration.class);
        context.refresh();
    }

    private Object answer(Method method, Object[] arguments) {
        if (method.getName().equals("subscription")) {
            streams.add(arguments[0]);
        } else if (method.getName().equals("handle")
                && arguments[0] instanceof StageHandler stage) {
            stages.add(stage);
        } else if (method.getName().equals("handle")) {
            handlers.add((Handler) arguments[0]);
        }
        return method.getReturnType().isInterface()
                ? fake(method.getReturnType(), this::answer)
                : null;
    }

    private List<Object> deliver(String value) throws Exception {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        for (Handler handler : handlers) {
            handler.handle(
                    fake(
                            Delivery.class,
                            (method, codec) ->
                                    method.getName().equals("valueBuffer")
                                            ? ByteBuffer.wrap(bytes)
                                            : ((Codec<?>) codec[0]).decode(bytes)));
        }
        return CALLS;
    }

    private static <T> T fake(Class<T> type, BiFunction<Method, Object[], Object> answers) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) ->
                                method.getDeclaringClass() == Object.class
                                        ? method.invoke(answers, arguments)
                                        : answers.apply(method, arguments)));
    }
}
