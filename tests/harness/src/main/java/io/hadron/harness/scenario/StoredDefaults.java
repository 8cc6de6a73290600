package io.hadron.harness.scenario;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.admin.GroupInfo;
import io.hadron.harness.money.Shop;
import io.hadron.harness.workload.Aftermath;
import io.hadron.harness.workload.MirrorChecker.Placed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A part of F124: version 1.2 stores objects without safety options, and opens work for them. The
 * raise of the feature level must announce them, delete nothing, and give them the safe defaults.
 */
final class StoredDefaults {
    private static final String MAILS = "mails";
    private static final String MAILERS = "mailers";
    private static final String REASON = "no-such-address";

    /** No worker runs, so the sink sends nothing. */
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: mails}, spec: {retention: {time: 1d}}}
            ---
            {kind: Group, metadata: {name: mailers}, spec: {stream: mails}}
            ---
            {kind: Account, metadata: {name: crm}, spec: {endpoint: "https://crm.invalid"}}
            ---
            {kind: Connector, metadata: {name: hook}, spec: {sink: webhook, input: mails, account: crm}}
            """;

    private static final List<String> CHANGING =
            List.of(
                    "Pipeline/" + Shop.PIPELINE,
                    "Stream/default/" + MAILS,
                    "Group/default/" + MAILERS,
                    "Connector/default/hook");

    private static final List<String> STREAMS = List.of(MAILS, Shop.INPUT, "shop/payments");

    private final Trial trial;
    private final Stage stage;
    private final Operator operator;
    private final OpenOrdersUpgrade orders;
    private final Map<String, List<Placed>> stored = new TreeMap<>();

    /** All nodes must still have the released version. */
    StoredDefaults(Trial trial, Stage stage) throws InterruptedException {
        this.trial = trial;
        this.stage = stage;
        operator = new Operator(stage.cluster(), trial.work());
        stage.apply(DOCUMENTS);
        try (Publisher publisher = stage.client().publisher(MAILS)) {
            publisher.publish(Event.record("customer", "welcome"));
        }
        orders = OpenOrdersUpgrade.openWithDefaults(trial, stage);
    }

    void beforeRaise() throws IOException, InterruptedException {
        String plan = operator.output("cluster", "upgrade", "--dry-run");
        for (String object : CHANGING) {
            trial.expect(plan.contains(object), "cluster upgrade omits " + object + ":\n" + plan);
        }
        STREAMS.forEach(stream -> stored.put(stream, read(stream)));
    }

    void afterRaise() throws IOException, InterruptedException {
        orders.endWithDefaults();
        rejectMail();
        stored.forEach((stream, records) ->
                trial.expect(
                        !records.isEmpty() && read(stream).containsAll(records),
                        "P1: the upgrade has deleted records of " + stream));
    }

    private void rejectMail() throws IOException, InterruptedException {
        try (Consumer consumer = stage.client().subscription(MAILS).group(MAILERS).open()) {
            Delivery mail = consumer.poll(FlowRun.SOON);
            if (mail == null) {
                trial.problem("C1: the group has lost its message in the upgrade");
                return;
            }
            mail.reject(REASON);
            trial.expect(
                    Stage.await(FlowRun.SOON, this::isMailFinished),
                    "V1: the rejected message stays unfinished");
        }
        String letters = operator.output("dlq", "show", MAILERS, "-o", "json");
        trial.expect(letters.contains(REASON), "C5: the rejected message is not kept: " + letters);
    }

    private boolean isMailFinished() {
        GroupInfo group = stage.client().admin().group(MAILERS);
        return group.isComplete()
                && group.lag() == 0
                && group.partitions().stream().allMatch(each -> each.counts().outstanding() == 0);
    }

    private List<Placed> read(String stream) {
        return Aftermath.everything(stage.client(), stream).stream().map(Placed::of).toList();
    }
}
