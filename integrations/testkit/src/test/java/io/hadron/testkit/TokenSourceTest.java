package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Consumer;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.proto.ErrorCode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients whose token changes while they run. */
@Tag("slow")
class TokenSourceTest extends SecuredFixture {
    @TempDir private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("token"), text);
    }

    private String nextToken() {
        return ACCESS.createToken(name + "-next", List.of(name)).secret();
    }

    @Test
    void aTransactionOutlivesTheTokenThatBeganIt() throws IOException {
        try (HadronClient owner = builder().connect()) {
            String session = owner.admin().access().login().secret();
            try (HadronClient client = builder().tokenFile(file(session)).connect();
                    HadronClient old = builder().token(session).connect();
                    Transaction open = client.begin()) {
                open.publish(orders, ORDER).offset();
                file(token);
                await().atMost(SOON).until(() -> !client.admin().access().whoAmI().session());
                old.admin().access().logout();
                open.commit();
            }
        }
        assertThat(NODE.outputs(orders)).hasSize(1);
    }

    @Test
    void aSourceIsAskedBeforeItsTokenExpires() {

        String brief =
                ACCESS.createToken(name + "-brief", List.of(name), Duration.ofSeconds(20)).secret();
        List<String> threads = new CopyOnWriteArrayList<>();
        Supplier<String> source =
                () -> {
                    threads.add(Thread.currentThread().getName());
                    return brief;
                };
        try (HadronClient client = builder().tokenSource(source).connect()) {
            await().atMost(SOON).until(() -> threads.size() >= 2);
            assertThat(client.admin().access().whoAmI().id()).endsWith("-brief");
        }
        assertThat(threads).containsOnly("hadron-token-source");
    }

    @Test
    void aSubscriptionGoesOnWithTheNextToken() throws IOException {
        try (HadronClient client = builder().tokenFile(file(token)).connect();
                Consumer member =
                        client.subscription(orders).group("billing").createGroup().open()) {
            Publisher publisher = client.publisher(orders);
            file(nextToken());
            ACCESS.revokeToken(name);
            publisher.publish(ORDER);
            member.poll(SOON).ackAndWait();
            ACCESS.revokeToken(name + "-next");
            refused(ErrorCode.UNAUTHORIZED, () -> member.poll(SOON));
        }
    }

    @Test
    void noRecordFailsWhileTokensAreReplaced() throws IOException {
        List<CompletableFuture<Receipt>> results = new ArrayList<>();
        try (HadronClient client = builder().tokenFile(file(token)).connect()) {
            Publisher publisher = client.publisher(orders);
            for (int round = 0; round < 20; round++) {
                String old = name + "x".repeat(round);
                file(ACCESS.createToken(old + "x", List.of(name)).secret());
                CompletableFuture<?> revoked =
                        CompletableFuture.runAsync(() -> ACCESS.revokeToken(old));
                while (!revoked.isDone()) {
                    results.add(publisher.publishAsync(ORDER));
                    LockSupport.parkNanos(20_000);
                }
                revoked.join();
                publisher.flush();
            }
        }
        results.forEach(CompletableFuture::join);
        assertThat(NODE.outputs(orders)).hasSameSizeAs(results);
    }

    @Test
    void aClientOutlastsTheOutageOfItsSource() {
        AtomicReference<Optional<String>> vault = new AtomicReference<>(Optional.of(token));
        Supplier<String> source =
                () -> vault.get().orElseThrow(() -> new IllegalStateException("sealed"));
        try (HadronClient client = builder().tokenSource(source).connect();
                Reader reader = client.reader(orders).from(StartAt.first()).open()) {
            vault.set(Optional.empty());
            ACCESS.revokeToken(name);
            awaitNotice("sealed");
            vault.set(Optional.of(nextToken()));
            NODE.publish(orders, ORDER);
            assertThat(reader.poll(SOON)).isNotNull();
        }
    }

    @Test
    void aSourceThatHangsIsInterrupted() throws InterruptedException {
        CountDownLatch interrupted = new CountDownLatch(1);
        CountDownLatch called = new CountDownLatch(1);
        Supplier<String> source =
                () -> {
                    called.countDown();
                    while (!Thread.interrupted()) {
                        LockSupport.park();
                    }
                    interrupted.countDown();
                    return token;
                };
        assertThat(
                        refused(
                                ErrorCode.UNAUTHORIZED,
                                builder().tokenSource(source).connectTimeout(Duration.ofMillis(300))
                                        ::connect))
                .hasMessageContaining("no answer within the connect timeout");
        if (called.getCount() == 0) {
            interrupted.await();
        }
    }

    @Test
    void aSourceOfWrongTokensGetsOneMoreAttempt() {
        AtomicInteger calls = new AtomicInteger();
        refused(
                ErrorCode.UNAUTHORIZED,
                builder().tokenSource(() -> "wrong" + calls.incrementAndGet())::connect);
        assertThat(calls).hasValue(2);
    }

    @Test
    void aFileMayBeSavedInAnyWay() throws IOException {
        for (Charset charset :
                List.of(
                        StandardCharsets.UTF_8,
                        StandardCharsets.UTF_16LE,
                        StandardCharsets.UTF_16BE)) {
            Path file =
                    Files.writeString(
                            folder.resolve("token"), "\ufeff\r\n" + token + " \r\n\r\n", charset);
            try (HadronClient client = builder().tokenFile(file).connect()) {
                assertThat(client.admin().access().whoAmI().id()).isEqualTo("token:" + name);
            }
        }
    }

    @Test
    void anUnusableFileIsExplainedWithoutItsContents() throws IOException {
        Map<String, String> causes =
                Map.of(
                        "\n",
                        "empty",
                        token + "\n" + token,
                        "several lines",
                        "{\"secret\":\"" + token + "\"}",
                        "JSON",
                        token.repeat(400),
                        "16 KiB",
                        token.repeat(2_000),
                        "64 KiB");
        for (Map.Entry<String, String> each : causes.entrySet()) {
            assertThat(
                            refused(
                                    ErrorCode.UNAUTHORIZED,
                                    builder().tokenFile(file(each.getKey()))::connect))
                    .hasMessageContaining(each.getValue())
                    .hasMessageNotContaining(token);
        }
        assertThat(
                        refused(
                                ErrorCode.UNAUTHORIZED,
                                builder().tokenFile(folder.resolve(token))::connect))
                .hasMessageContaining("does not exist")
                .hasMessageNotContaining(token);
    }
}
