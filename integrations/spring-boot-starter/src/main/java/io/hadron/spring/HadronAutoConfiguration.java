package io.hadron.spring;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.Interceptor;
import io.hadron.client.observe.MicrometerMetrics;
import io.hadron.client.observe.OpenTelemetryTraces;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Provides a {@link HadronClient} with all {@link Interceptor} beans, and runs {@link
 * HadronListener} and {@link HadronStage} methods.
 */
@AutoConfiguration
@EnableConfigurationProperties({HadronProperties.class, SecurityFiles.class})
@Import({Boot3Health.class, Boot4Health.class})
public class HadronAutoConfiguration {
    /** Adds an interceptor if the application has the bean that it needs. */
    interface Observation {
        void addTo(ClientBuilder builder);
    }

    @Bean
    @ConditionalOnMissingBean
    HadronClient hadronClient(
            HadronProperties properties,
            SecurityFiles files,
            Environment environment,
            ObjectProvider<Observation> observations,
            ObjectProvider<Interceptor> interceptors) {
        ClientBuilder builder =
                HadronClient.builder(properties.url())
                        .name(
                                Objects.requireNonNullElse(
                                        properties.name(),
                                        environment.getProperty(
                                                "spring.application.name", "hadron-spring")))
                        .token(properties.token())
                        .connectTimeout(properties.connectTimeout())
                        .requestTimeout(properties.requestTimeout())
                        .lazy(properties.lazy());
        files.addTo(builder, properties.token());
        observations.forEach(observation -> observation.addTo(builder));
        interceptors.orderedStream().forEach(builder::intercept);
        return builder.connect();
    }

    @Bean
    static ListenerBeans hadronListenerBeans(ConfigurableApplicationContext context) {
        return new ListenerBeans(context);
    }

    @Bean
    Listeners hadronListeners(
            ConfigurableApplicationContext context, HadronClient client, ListenerBeans beans) {
        return new Listeners(context, client, beans);
    }

    @Bean
    HealthCheck hadronHealthCheck(HadronClient client, Listeners listeners) {
        return new HealthCheck(client, listeners);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class WithMetrics {
        @Bean
        Observation hadronMetrics(ObjectProvider<MeterRegistry> registry) {
            return builder ->
                    registry.ifUnique(found -> builder.intercept(new MicrometerMetrics(found)));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(OpenTelemetry.class)
    static class WithTraces {
        @Bean
        Observation hadronTraces(ObjectProvider<OpenTelemetry> telemetry) {
            return builder ->
                    telemetry.ifUnique(found -> builder.intercept(new OpenTelemetryTraces(found)));
        }
    }
}
