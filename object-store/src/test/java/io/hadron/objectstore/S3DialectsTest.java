package io.hadron.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that differ from Amazon's. */
class S3DialectsTest {
    @TempDir Path home;
    private FakeAws aws;

    @BeforeEach
    void start() throws IOException {
        aws = new FakeAws();
    }

    @AfterEach
    void stop() {
        aws.close();
    }

    private S3ObjectStore open(Duration lease) throws IOException {
        Map<String, String> environment = aws.environment(home);
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "dummy", "AWS_SECRET_ACCESS_KEY", "dummy"));
        return FakeAws.store(environment, lease, _ -> {});
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bareTagsTakeAndKeepTheLock(boolean leftByKilledRun) throws IOException {
        aws.matches = String::equals;
        if (leftByKilledRun) {
            aws.tags.put(StoredNameRules.LOCK, "old");
        }
        try (S3ObjectStore store = open(Duration.ofMillis(100))) {
            store.lock();
            String first = aws.tags.get(StoredNameRules.LOCK);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !aws.tags.get(StoredNameRules.LOCK).equals(first));
            store.put("a", new byte[1]);
        }
        assertThat(aws.tags).containsKey("a");
    }

    @Test
    void requestsHaveNoNewChecksumsAndNoChunks() throws IOException {
        try (S3ObjectStore store = open(Duration.ZERO)) {
            store.put("a", "abc".getBytes(UTF_8));
            assertThat(store.read("a", 0, 100)).hasContent("abc");
        }
        assertThat(aws.headerNames)
                .contains("Content-md5")
                .noneMatch(
                        name -> name.matches("(?i).*(checksum|trailer|encoding|expect|amz-te).*"));
    }

    @Test
    void aStoreWithoutConditionsIsRefusedAndKeepsNoLock() throws IOException {
        aws.knowsIfNoneMatch = false;
        assertRefused("ignores If-None-Match");
        aws.knowsIfNoneMatch = true;
        aws.matches = (_, _) -> true;
        assertRefused("ignores If-Match");
        aws.matches = (_, _) -> false;
        assertRefused("refuses its own ETag in If-Match");
    }

    private void assertRefused(String fault) throws IOException {
        try (S3ObjectStore store = open(Duration.ofMinutes(10))) {
            assertThatThrownBy(store::lock)
                    .isNotInstanceOf(ObjectStore.Taken.class)
                    .hasMessageContaining(fault);
        }
        assertThat(aws.tags).isEmpty();
    }
}
