package io.hadron.worker;

import static io.hadron.worker.TestCluster.FAST;
import static io.hadron.worker.TestCluster.await;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.connector.ConnectorOrders;
import io.hadron.operations.work.Report;
import io.hadron.worker.context.Timing;
import io.hadron.worker.load.Pushes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The connector {@code c} of a tenant, with the streams {@code in} and {@code out}. */
public record OneConnector(Tenant tenant) {
    public OneConnector {
        tenant.apply(
                "{kind: Stream, metadata: {name: in}}\n---\n{kind: Stream, metadata: {name: out}}");
    }

    public void apply(String spec) {
        apply("Connector", "c", spec);
    }

    public void apply(String kind, String name, String spec) {
        tenant.apply("{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec));
    }

    public void publish(String... values) {
        publish(Stream.of(values).map(value -> Event.record(null, value)));
    }

    public void publishNumbers(int count) {
        publish(IntStream.range(0, count).mapToObj(i -> Event.record("k" + i % 5, "" + i)));
    }

    public void publish(Stream<Event> events) {
        try (Publisher publisher = tenant.client().publisher(tenant.name() + "/in")) {
            events.map(publisher::publishAsync).toList().forEach(CompletableFuture::join);
        }
    }

    public GroupInfo group() {
        return tenant.client().admin().group(tenant.document("c").group());
    }

    public void pause() {
        ConnectorOrders.pause(call(), tenant.document("c"));
    }

    public void resume() {
        ConnectorOrders.resume(call(), tenant.document("c"));
    }

    public void awaitLag(long lag) {
        await("a lag of " + lag, () -> group().lag() == lag);
    }

    public void awaitMembers(int count) {
        await(count + " members", () -> group().partitions().getFirst().members().size() == count);
    }

    public List<Message> parked() {
        return tenant.records(tenant.document("c").owned(Owned.PARKED));
    }

    public long parkedCount() {
        return tenant.client().admin().group(tenant.document("c").owned(Owned.PARKED)).lag();
    }

    public void retry() {
        ConnectorOrders.retry(call(), tenant.document("c"));
    }

    public void retryOutOfOrder() {
        ConnectorOrders.retry(true).give(call(), tenant.document("c"));
    }

    private Call call() {
        return new Pushes(tenant.client(), tenant.name());
    }

    /** Waits for a report that meets the condition. */
    public Report.Work awaitWork(Worker worker, Predicate<Report.Work> condition) {
        List<Report.Work> found = new CopyOnWriteArrayList<>();
        await(
                "the report",
                () -> found.addAll(worker.report().work().stream().filter(condition).toList()));
        return found.getFirst();
    }

    public void awaitError(Worker worker, Report.Health health, String text) {
        awaitWork(worker, work -> work.health() == health && work.error().contains(text));
    }

    /** A sink parks a record that has failed for sixty times this delay. */
    public static Timing withLastRetry(Duration last) {
        return new Timing(
                FAST.poll(),
                FAST.report(),
                FAST.lease(),
                FAST.spread(),
                FAST.slotWait(),
                Duration.ofMillis(2),
                last,
                FAST.drain());
    }
}
