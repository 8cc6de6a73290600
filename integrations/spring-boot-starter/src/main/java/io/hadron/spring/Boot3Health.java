package io.hadron.spring;

import java.util.List;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The health indicator for Spring Boot 3. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnProperty(name = "management.health.hadron.enabled", matchIfMissing = true)
class Boot3Health {
    @Bean
    @ConditionalOnMissingBean(name = "hadronHealthIndicator")
    HealthIndicator hadronHealthIndicator(HealthCheck check) {
        return () -> {
            List<String> problems = check.problems();
            return (problems.isEmpty()
                            ? Health.up()
                            : Health.down().withDetail("problems", problems))
                    .build();
        };
    }
}
