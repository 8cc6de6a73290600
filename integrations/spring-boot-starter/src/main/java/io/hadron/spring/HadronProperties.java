package io.hadron.spring;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code hadron.*}. See {@link io.hadron.client.ClientBuilder}.
 *
 * @param name default: {@code spring.application.name}
 */
@ConfigurationProperties("hadron")
public record HadronProperties(
        @DefaultValue("hadron://localhost:7400") String url,
        @Nullable String name,
        @Nullable String token,
        @DefaultValue("10s") Duration connectTimeout,
        @DefaultValue("30s") Duration requestTimeout,
        @DefaultValue("false") boolean lazy) {
    /** Leaves the token out. */
    @Override
    public String toString() {
        return "HadronProperties[url=" + url + ", name=" + name + "]";
    }
}
