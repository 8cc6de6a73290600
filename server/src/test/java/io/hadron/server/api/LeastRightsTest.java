package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.StartAt;
import io.hadron.client.Subscription;
import io.hadron.client.Topics;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.server.auth.SecuredNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses the Java client with the smallest role for each job, and takes the role's rights away. */
@Tag("slow")
@Timeout(300)
class LeastRightsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Event ORDER = Event.record("key", "order");
    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static SecuredNode node;

    /** The name of this test's namespace, role and token. */
    private final String own = "shop" + NAMESPACES.incrementAndGet();

    private final String orders = own + "/orders";
    private final String stock = own + "/stock";
    private final Admin admin = node.admin().admin();
    private final List<HadronClient> clients = new ArrayList<>();
    private String token = "";

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        node = SecuredNode.start(data);
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @BeforeEach
    void createStreams() {
        admin.apply(
                documents(
                        "{kind: Namespace, metadata: {name: " + own + "}}",
                        stream("orders"),
                        stream("stock")));
        try (Publisher publisher = node.admin().publisher(orders)) {
            publisher.publish(ORDER);
        }
    }

    @AfterEach
    void closeClients() {
        clients.forEach(HadronClient::close);
    }

    @Test
    void aPublisher() {
        HadronClient client = clientWith("publish: [orders]");
        Publisher publisher = client.publisher(orders);
        publisher.publish(ORDER);
        assertLacks("consume on Stream/" + orders, () -> client.reader(orders).open().poll(LONG));
        assertLacks("publish to write", () -> client.publisher(stock).publish(ORDER));

        allow("publish: [stock]");
        assertLacks("on Stream/" + orders, () -> publisher.publish(ORDER));

        allow("publish: [orders]");
        await().atMost(LONG).ignoreExceptions().until(() -> publisher.publish(ORDER) != null);
    }

    @Test
    void aReader() {
        Reader reader = clientWith("consume: [orders]").reader(orders).from(StartAt.first()).open();
        assertThat(reader.poll(LONG)).isNotNull();

        allow("consume: [stock]");

        assertLacks("on Stream/" + orders, () -> reader.poll(LONG));
    }

    @Test
    void aMemberThatCreatesItsGroup() {
        HadronClient client = clientWith("consume: [orders], groups: ['billing*']");
        Consumer member = join(client, "billing-eu");
        member.poll(LONG).ack();
        assertThat(client.admin().group(own + "/billing-eu").isComplete()).isTrue();
        assertLacks("groups on Group/" + own + "/other", () -> join(client, "other"));

        allow("consume: [orders]");

        assertLacks("groups on Group/" + own + "/billing-eu", () -> member.poll(LONG));
    }

    @Test
    void membersThatCreateGroupsAtTheSameTime() throws Exception {
        Admin member = clientWith("consume: [orders], groups: ['*']").admin();
        List<Callable<Object>> creations =
                IntStream.range(0, 12)
                        .<Callable<Object>>mapToObj(
                                i -> () -> member.apply(documents(group("g" + i % 4))))
                        .toList();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Object> creation : threads.invokeAll(creations)) {
                creation.get();
            }
        }

        assertThat(member.get("Group", "", "")).hasSize(4);
    }

    @Test
    void aTransactionEndsWithARightThatItHasUsed() {
        HadronClient client = clientWith("publish: [orders, stock]");
        Transaction doomed = openOn(client, orders);
        Transaction innocent = openOn(client, stock);

        allow("publish: [stock]");

        await().atMost(LONG)
                .until(() ->
                        admin.transaction(doomed.id()).state().toString().equals("ROLLED_BACK"));
        assertLacks("publish on Stream/" + orders, doomed::commit);
        innocent.commit();
        assertLacks(
                "on Stream/" + orders,
                () -> client.inTransaction(next -> next.publish(orders, ORDER)));
    }

    @Test
    void aTransactionThatAcks() {
        HadronClient client = clientWith("consume: [orders], groups: [billing], publish: [orders]");
        Consumer member = join(client, "billing");
        Delivery first = member.poll(LONG);
        client.inTransaction(both -> {
            both.ack(first);
            both.publish(orders, ORDER);
        });
        Transaction second = client.begin();
        second.ack(member.poll(LONG));
        second.publish(orders, ORDER).offset();

        allow("consume: [orders], publish: [orders]");

        assertLacks("groups on Group/" + own + "/billing", second::commit);
    }

    @Test
    void onlyItsOwnerEndsATransactionByAskingForItsOutcome() {
        HadronClient owner = clientWith("publish: [orders]");
        HadronClient colleague = connect(node.token(own + "-colleague", own));
        Transaction kept = openOn(owner, orders);

        assertThatThrownBy(() -> colleague.outcomeOf(kept.id()))
                .hasMessageContainingAll("belongs to another caller", "FORBIDDEN");
        assertLacks("cluster: view", owner.admin()::transactions);
        kept.commit();

        assertThat(colleague.outcomeOf(kept.id())).isEqualTo(TransactionOutcome.COMMITTED);
        assertThat(connect(token).outcomeOf(openOn(owner, orders).id()))
                .isEqualTo(TransactionOutcome.ROLLED_BACK);
    }

    @Test
    void aWorker() {
        admin.apply(documents(pipeline("fulfil", "orders", "stock")));
        HadronClient client = clientWith("stages: [fulfil/pack]");
        StageWorker worker =
                client.stage(own + "/fulfil", "pack")
                        .handle(_ -> StageOutcome.done().output("box", ORDER));
        try (Reader outputs = node.admin().reader(stock).from(StartAt.first()).open()) {
            assertThat(outputs.poll(LONG)).isNotNull();
        }

        allow("stages: [fulfil/other]");

        assertLacks("stages on " + own + "/fulfil/pack", () -> worker.await(LONG));
    }

    @Test
    void membersThatStartTogetherAllCreateTheirGroupOnACompactedStream() {
        admin.apply(
                documents(
                        "{kind: Stream, metadata: {name: table}, spec: {retention: {compact: true}}}"));
        String group = "{kind: Group, metadata: {name: cache}, spec: {stream: table}}";
        Admin member = clientWith("groups: [cache], consume: [table]").admin();

        member.apply(documents(group));

        assertThat(member.apply(documents(group)).changes().getFirst().action()).isEqualTo("none");
    }

    @Test
    void theAuthorOfACall() {
        admin.apply(
                documents(
                        stream("mine"),
                        pipeline("child", "orders", "stock")
                                .replace("start: first", "start: latest, returns: [pack.box]")));
        ChangeSet caller =
                documents(
                        "{kind: Pipeline, metadata: {name: caller}, spec: {input: mine, stages: [{name: a, call: child}]}}");
        Admin author =
                clientWith("manage: [caller], consume: [mine, orders], publish: [mine, orders]")
                        .admin();
        assertLacks("consume on Stream/" + stock, () -> author.apply(caller));

        allow("manage: [caller], consume: [mine, orders, stock], publish: [orders]");
        assertLacks("publish on Stream/" + own + "/mine", () -> author.apply(caller));

        allow("manage: [caller], consume: [mine, orders, stock], publish: [mine, orders]");
        author.apply(caller);
    }

    @Test
    void aResponderAndItsCaller() {
        Topics topics = clientWith("topics: ['price.*']").topics();
        Subscription responder = topics.respond("price.*", _ -> ORDER);
        assertThat(topics.request("price.tea", ORDER, LONG)).isNotNull();
        assertLacks(
                "topicsListen on the topic price.>", () -> topics.subscribe("price.>", _ -> {}));
        topics.publish("wages", ORDER);
        assertLacks("topicsSend on the topic wages", topics::flush);

        allow("topicsListen: ['price.*']");

        assertLacks("topics on the topic price.*", () -> responder.await(LONG));
    }

    @Test
    void aManagerLearnsNoNameOfAHiddenNeighbour() {
        admin.apply(
                documents(
                        stream("covert"),
                        pipeline("covert1", "orders", "covert"),
                        pipeline("covert2", "covert", "stock")));
        Admin manager =
                clientWith("manage: [orders, back], consume: [stock], publish: [orders]").admin();

        assertThat(
                        manager.plan(documents(pipeline("back", "stock", "orders")))
                                .problems()
                                .toString())
                .contains("without end", "another object", orders)
                .doesNotContain("covert");
    }

    @Test
    void aManagerCannotRaiseTheRevisionOfAForeignBranch() {
        admin.apply(documents(stream("stock")).withBranch("theirs", 1));
        Admin manager = clientWith("manage: [orders]").admin();
        manager.apply(documents(stream("orders")).withBranch("ours", 1));
        manager.apply(documents(stream("orders")).withBranch("ours", 2));

        assertLacks(
                "of the branch theirs",
                () -> manager.apply(documents(stream("orders")).withBranch("theirs", 999)));
    }

    @Test
    void aForbiddenTopicStopsNoOtherMessage() {
        Topics topics = clientWith("topicsSend: [news.open], topicsListen: ['news.*']").topics();
        List<String> heard = new CopyOnWriteArrayList<>();
        topics.subscribe("news.*", message -> heard.add(message.topic()));

        for (int i = 0; i < 100; i++) {
            topics.publish("news.closed", ORDER);
            topics.publish("news.open", ORDER);
        }

        HadronException failure = (HadronException) catchThrowable(topics::flush);
        assertThat(failure)
                .hasMessageContaining("lacks the right topicsSend on the topic news.closed");
        assertThat(failure.outcome())
                .isEqualTo(
                        failure.getMessage().contains("allowed topics were sent")
                                ? HadronException.Outcome.UNKNOWN
                                : HadronException.Outcome.DEFINITE);
        await().atMost(LONG).until(() -> heard.size() >= 100);
        assertThat(heard).containsOnly("news.open");
    }

    @Test
    void theAckOfADeletedGroupIsNotRepeated() {
        HadronClient client = clientWith("consume: [orders], groups: [billing]");
        Delivery held = join(client, "billing").poll(LONG);

        admin.delete(List.of(new ObjectRef("Group", own, "billing")), true);

        assertThatThrownBy(() -> client.inTransaction(late -> late.ack(held)))
                .hasStackTraceContaining("[GROUP_DELETED]");
    }

    @Test
    void aWorkerFollowsItsPipelineToAnotherInput() {
        admin.apply(documents(pipeline("fulfil", "stock", "orders")));
        AtomicInteger tasks = new AtomicInteger();
        clientWith("stages: [fulfil/pack]")
                .stage(own + "/fulfil", "pack")
                .handle(_ -> {
                    tasks.incrementAndGet();
                    return StageOutcome.done().output("box", ORDER);
                });

        admin.delete(List.of(new ObjectRef("Pipeline", own, "fulfil")), true);
        admin.apply(documents(pipeline("fulfil", "orders", "stock")));

        await().atMost(LONG).until(() -> tasks.get() > 0);
    }

    /** A failure after retries would have another code. */
    private void assertLacks(String right, ThrowingCallable action) {
        Throwable failure = catchThrowable(action);
        assertThat(failure)
                .hasMessageContainingAll("token:" + own + " lacks the right", right)
                .hasStackTraceContaining("[FORBIDDEN]")
                .hasMessageNotContaining("gave up");
    }

    private Consumer join(HadronClient client, String group) {
        return client.subscription(orders).group(group).from(StartAt.first()).createGroup().open();
    }

    private static Transaction openOn(HadronClient client, String stream) {
        Transaction transaction = client.begin(Duration.ofMinutes(10));
        transaction.publish(stream, ORDER).offset();
        return transaction;
    }

    private HadronClient clientWith(String rule) {
        allow(rule);
        token = node.token(own, own);
        return connect(token);
    }

    private HadronClient connect(String secret) {
        clients.add(node.connect(secret));
        return clients.getLast();
    }

    private void allow(String rule) {
        node.apply(
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: %s, %s}]}}"
                        .formatted(own, own, rule));
    }

    private ChangeSet documents(String... all) {
        return ChangeSet.of("test", String.join("\n---\n", all)).withNamespace(own);
    }

    private static String stream(String name) {
        return "{kind: Stream, metadata: {name: " + name + "}}";
    }

    private static String group(String name) {
        return "{kind: Group, metadata: {name: " + name + "}, spec: {stream: orders}}";
    }

    private static String pipeline(String name, String input, String output) {
        return "{kind: Pipeline, metadata: {name: %s}, spec: {input: %s, start: first, stages: [{name: pack, outputs: [{name: box, stream: %s}]}]}}"
                .formatted(name, input, output);
    }
}
