package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.work.Documents;
import io.hadron.testkit.LocalHadron;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters in states that no plain {@code apply} could create again. */
@Tag("slow")
class SavedMeansRestorableTest extends TwoSites {
    private static final String QUOTA =
            "{kind: Namespace, metadata: {name: shop}, spec: {quota: {partitions: 1}}}";

    @Test
    void aQuotaBelowThePartitionsComesBackAndStillHolds() throws Exception {
        old.applyYaml(
                        """
                        {kind: Namespace, metadata: {name: shop}}
                        ---
                        {kind: Stream, metadata: {namespace: shop, name: wide}, spec: {partitions: 3}}
                        ---
                        {kind: Connector, metadata: {namespace: shop, name: inbox}, spec: {source: directory, output: wide}}
                        """)
                .applyYaml(QUOTA);
        source.point();

        restore(ALL);
        assertThatThrownBy(() -> fresh.admin().createStream("shop/more"))
                .hasMessageContaining("its quota is 1");

        var both =
                fresh.admin().get("Stream,Connector", "shop", "").stream()
                        .map(ObjectInfo::ref)
                        .toList();
        RestoreOptions wide = new RestoreOptions(null, List.of("shop/wide"), null, null, false);
        fresh.admin().delete(both, true);
        assertThat(restore(wide).objects())
                .containsExactly("Stream/shop/wide", "Connector/shop/inbox");

        fresh.admin().delete(both, true);
        fresh.applyYaml(QUOTA.replace('1', '2'));
        assertThatThrownBy(() -> restore(wide)).hasMessageContaining("its quota is 2");
    }

    @Test
    void aWaitOnACompactedInputComesBack() throws Exception {
        old.applyYaml(
                """
                {kind: Stream, metadata: {name: table}, spec: {retention: {compact: true}, mirror: {restore: t}}}
                ---
                {kind: Pipeline, metadata: {name: p}, spec: {input: table, start: first, triggers: [a], stages: [{name: w, await: {types: [b], timeout: 1d}}]}}
                """);
        ClientTools.of(source.admin())
                .promotions()
                .promote(List.of(old.admin().describe(ref("Stream", "table")).object().id()));
        old.publish("table", Event.ofType("a", "v").key("k"));
        awaitWaiting(old, 1);
        source.point();
        restore(ALL);
        awaitWaiting(fresh, 1);
    }

    @Test
    void recordsOutliveALoweredSize() throws Exception {
        source.publish(Event.record("k", "x".repeat(10_000)));
        source.define("maxRecordSize: 1KiB");
        source.point();
        restore(ALL);
        assertThat(fresh.outputs("orders").getFirst().valueText()).hasSize(10_000);
    }

    @Test
    void anIssuerUnderAnotherNameStays() throws Exception {
        String issuer =
                "{kind: Issuer, metadata: {name: saved}, spec: {issuer: '%s', audience: a, roles: [{role: admin}]}}"
                        .formatted(old.url().replace("hadron:", "https:"));
        old.applyYaml(issuer);
        fresh.applyYaml(issuer.replace("saved", "rescue"));
        source.point();
        assertThat(restore(ALL).warnings().toString())
                .contains("Issuer/saved is left out, since Issuer/rescue");
    }

    @Test
    void theIdsOfDeletedRecordsComeBack() throws Exception {
        old.applyYaml(
                "{kind: Stream, metadata: {name: table}, spec: {type: OutTable, dedupe: {ids: text}}}");
        old.admin()
                .trim(
                        "table",
                        0,
                        old.publish("table", Event.record("k", "v").id("never saved")).offset()
                                + 1);
        long last = old.publish("table", Event.record("k", "v").id("saved")).offset();
        source.point();
        old.admin().trim("table", 0, last + 1);
        source.point();

        restore(ALL);

        List.of("never saved", "saved", "new")
                .forEach(id -> fresh.publish("table", Event.record("k", id).id(id)));
        assertThat(fresh.outputs("table")).extracting(Message::valueText).containsExactly("new");
    }

    @Test
    void aChosenStreamBringsItsSinkAndNamesTheRest() throws Exception {
        old.applyYaml(
                """
                {kind: Stream, metadata: {name: other}}
                ---
                {kind: Account, metadata: {name: crm}, spec: {endpoint: 'http://127.0.0.1'}}
                ---
                {kind: Connector, metadata: {name: hook}, spec: {sink: webhook, input: orders, account: crm}}
                ---
                {kind: Connector, metadata: {name: inbox}, spec: {source: directory, output: other}}
                """);
        source.publish("written");
        try (var sink =
                old.subscription("orders").group(sinkGroup(old).replace("default/", "")).open()) {
            Objects.requireNonNull(sink.poll(WAIT)).ack();
        }
        await().atMost(WAIT).until(() -> old.admin().group(sinkGroup(old)).lag() == 0);
        source.publish("unwritten");
        saveOnlyOrders();
        assertThat(source.point().coverage().missing().toString())
                .contains("Stream/default/other", "Connector/default/inbox")
                .doesNotContain("hook", "orders");

        assertThat(restore(ORDERS).objects())
                .containsExactly(
                        "Stream/default/orders", "Account/default/crm", "Connector/default/hook");
        assertThat(fresh.admin().group(sinkGroup(fresh)))
                .returns(true, GroupInfo::paused)
                .returns(1L, GroupInfo::lag);
    }

    private static String sinkGroup(LocalHadron site) {
        return Documents.of(site.admin().describe(ref("Connector", "hook")).object()).group();
    }
}
