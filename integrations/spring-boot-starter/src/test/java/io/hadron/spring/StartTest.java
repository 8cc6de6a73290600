package io.hadron.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.Async;

/**
 * Starts without a broker. The check of the packages runs the example application against a real
 * one.
 */
class StartTest {
    /** The class path mixes parts of both versions of Spring Boot, so their own beans stay out. */
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HadronAutoConfiguration.class)
    static class Application {
        @HadronListener(stream = "${shop.stream:orders}", group = "billing")
        void bill(String order) {}
    }

    static class Unfinished {
        @HadronListener(stream = "orders", group = "later")
        CompletableFuture<Void> bill(String order) {
            return new CompletableFuture<>();
        }
    }

    private static ConfigurableApplicationContext start(boolean lazy, Class<?>... beans) {
        // Both versions of the health API are on this class path.
        return SpringApplication.run(
                beans,
                new String[] {
                    "--hadron.url=hadron://127.0.0.1:1",
                    "--hadron.connect-timeout=200ms",
                    "--hadron.request-timeout=200ms",
                    "--hadron.lazy=" + lazy,
                    "--management.health.hadron.enabled=false"
                });
    }

    static class Detached {
        @Async
        @HadronListener(stream = "orders", group = "later")
        void bill(String order) {}
    }

    static class TwoMappers {
        @Bean
        ObjectMapper first() {
            return new ObjectMapper();
        }

        @Bean
        ObjectMapper second() {
            return new ObjectMapper();
        }

        @HadronListener(stream = "orders", group = "sums")
        void add(int[] amounts) {}
    }

    @Test
    void anAsyncListenerIsRefused() {
        assertThatThrownBy(() -> start(true, Application.class, Detached.class))
                .hasStackTraceContaining("must not be @Async");
    }

    @Test
    void twoEqualMappersAreRefused() {
        assertThatThrownBy(() -> start(true, Application.class, TwoMappers.class))
                .hasStackTraceContaining("JSON mappers [first, second]");
    }

    @Test
    void aLazyApplicationStartsAndIsUnhealthy() {
        try (var context = start(true, Application.class)) {
            assertThat(context.getBean(HealthCheck.class).problems()).hasSize(1);
        }
    }

    @Test
    void anEagerApplicationNamesTheAddress() {
        assertThatThrownBy(() -> start(false, Application.class))
                .hasStackTraceContaining("127.0.0.1:1");
    }

    @Test
    void aListenerThatReturnsBeforeItsWorkIsRefused() {
        assertThatThrownBy(() -> start(true, Application.class, Unfinished.class))
                .hasStackTraceContaining("must return void or Outcome");
    }

    @Scope("prototype")
    static class Prototype {
        @HadronListener(stream = "orders", group = "later")
        void bill(String order) {}
    }

    @Lazy
    @Async
    static class LazyAndDetached {
        @HadronListener(stream = "orders", group = "later")
        void bill(String order) {}
    }

    @Test
    void aListenerOfAPrototypeIsRefused() {
        assertThatThrownBy(() -> start(true, Application.class, Prototype.class))
                .hasStackTraceContaining("is not a singleton");
    }

    @Test
    void aLazyBeanIsFoundAndItsAsyncClassRefused() {
        assertThatThrownBy(() -> start(true, Application.class, LazyAndDetached.class))
                .hasStackTraceContaining("must not be @Async");
    }
}
