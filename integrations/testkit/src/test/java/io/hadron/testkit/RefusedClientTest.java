package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.Subscription;
import io.hadron.client.Transaction;
import io.hadron.launch.LocalPorts;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The parts of a client, when its token or its rights end. */
class RefusedClientTest extends SecuredFixture {
    private void takeAway(ErrorCode code) {
        if (code == ErrorCode.FORBIDDEN) {
            allow("view: [other]");
        } else {
            ACCESS.revokeToken(name);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAUTHORIZED", "FORBIDDEN"})
    void everyPartEndsWithTheRefusal(ErrorCode code) {
        try (HadronClient client = builder().connect()) {
            Publisher publisher = client.publisher(orders);
            Subscription group =
                    client.subscription(orders)
                            .group("billing")
                            .createGroup()
                            .handle(_ -> Outcome.ack());
            Reader reader = client.reader(orders).open();
            StageWorker worker =
                    client.stage(name + "/fulfil", "ship").handle(_ -> StageOutcome.done());
            Subscription topic = client.topics().subscribe("news", _ -> {});
            Transaction open = client.begin();
            open.publish(orders, ORDER);

            takeAway(code);

            refused(code, () -> group.await(SOON));
            refused(code, () -> reader.poll(SOON));
            refused(code, () -> worker.await(SOON));
            refused(code, () -> topic.await(SOON));
            assertThat(refused(code, () -> publisher.publish(ORDER)).outcome())
                    .isEqualTo(HadronException.Outcome.DEFINITE);
            client.topics().publish("news", ORDER);
            refused(code, client.topics()::flush);
            refused(code, () -> client.topics().request("news", ORDER));
            refused(
                    code,
                    () -> client.stage(name + "/fulfil", "ship").handle(_ -> StageOutcome.done()));
            assertThatThrownBy(open::commit)
                    .hasMessageContaining("ROLLED_BACK")
                    .hasRootCauseInstanceOf(HadronException.Unauthorized.class);
            assertThat(NODE.outputs(orders)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAUTHORIZED", "FORBIDDEN"})
    void recordsUnderWayGetTheirTrueOutcome(ErrorCode code) {
        List<CompletableFuture<Receipt>> results = new ArrayList<>();
        try (HadronClient client = builder().connect()) {
            Publisher publisher = client.publisher(orders);
            CompletableFuture<?> taken =
                    publisher
                            .publishAsync(Event.record(null, "first"))
                            .thenRunAsync(() -> takeAway(code));
            while (!taken.isDone()) {
                results.add(publisher.publishAsync(Event.record(null, "" + results.size())));
                LockSupport.parkNanos(20_000);
            }
            refused(code, () -> publisher.publish(ORDER));
        }
        Set<String> stored =
                NODE.outputs(orders).stream().map(Message::valueText).collect(Collectors.toSet());
        for (int i = 0; i < results.size(); i++) {
            Throwable failure = results.get(i).handle((_, error) -> error).join();
            if (failure == null
                    || ((HadronException.Unauthorized) failure).outcome()
                            == HadronException.Outcome.DEFINITE) {
                assertThat(stored.contains("" + i))
                        .as("record %d is stored", i)
                        .isEqualTo(failure == null);
            }
        }
    }

    @Test
    void aPublisherGoesOnWhenItsRightIsBack() {
        try (HadronClient client = builder().connect()) {
            Publisher publisher = client.publisher(orders);
            publisher.publish(Event.record(null, "before"));
            takeAway(ErrorCode.FORBIDDEN);
            refused(ErrorCode.FORBIDDEN, () -> publisher.publish(ORDER));
            allowAll();
            publisher.publish(Event.record(null, "after"));
        }
        assertThat(NODE.outputs(orders))
                .extracting(Message::valueText)
                .containsExactly("before", "after");
    }

    @Test
    void aForbiddenTransactionIsNotRepeated() {
        allow("view: [orders]");
        AtomicInteger runs = new AtomicInteger();
        try (HadronClient client = builder().connect()) {
            assertThatThrownBy(() ->
                            client.inTransaction(transaction -> {
                                runs.incrementAndGet();
                                transaction.publish(orders, ORDER);
                            }))
                    .hasRootCauseInstanceOf(HadronException.Unauthorized.class);
        }
        assertThat(runs).hasValue(1);
    }

    @Test
    void aLazyClientDoesNotWaitForAWrongToken() {
        try (HadronClient client = builder().token("wrong").lazy(true).connect()) {
            Subscription group =
                    client.subscription(orders).group("billing").handle(_ -> Outcome.ack());
            StageWorker worker =
                    client.stage(name + "/fulfil", "ship").handle(_ -> StageOutcome.done());
            refused(ErrorCode.UNAUTHORIZED, () -> group.await(SOON));
            refused(ErrorCode.UNAUTHORIZED, () -> worker.await(SOON));
        }
    }

    @Test
    void aRefusalIsNotHiddenByANodeThatIsAway() {
        String url = NODE.url() + ",127.0.0.1:" + LocalPorts.free();
        refused(
                ErrorCode.UNAUTHORIZED,
                () -> HadronClient.builder(url).onNotice(notices::add).connect());
        assertThat(notices).noneMatch(notice -> notice.contains("connection refused"));
    }
}
