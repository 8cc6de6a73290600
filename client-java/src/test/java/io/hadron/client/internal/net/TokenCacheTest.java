package io.hadron.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientOptions;
import io.hadron.client.HadronClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TokenCacheTest {
    @Test
    void aRefusalIsNotAnsweredByAReadThatBeganBeforeIt() {
        CompletableFuture<String> slow = new CompletableFuture<>();
        var answers =
                List.of(
                                CompletableFuture.completedFuture("old"),
                                slow,
                                CompletableFuture.completedFuture("new"))
                        .iterator();
        ClientOptions options =
                HadronClient.builder("localhost").connectTimeout(Duration.ofMinutes(2)).options();
        TokenCache cache = new TokenCache(() -> answers.next().join(), options, notice -> {});
        cache.get().join();
        assertThat(cache.poll(0)).isEqualTo("old");

        CompletableFuture<String> next = cache.after("old");
        slow.complete("old");

        assertThat(next.join()).isEqualTo("new");
        cache.close();
    }
}
