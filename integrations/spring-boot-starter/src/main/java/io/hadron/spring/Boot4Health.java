package io.hadron.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The health indicator for Spring Boot 4. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnProperty(name = "management.health.hadron.enabled", matchIfMissing = true)
class Boot4Health {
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
