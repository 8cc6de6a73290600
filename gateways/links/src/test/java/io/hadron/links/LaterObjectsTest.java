package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Report;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import io.hadron.operations.link.Mirroring;
import io.hadron.operations.link.Promotion;
import io.hadron.operations.link.PromotionResult;
import io.hadron.operations.schema.ObjectFacts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A plain mirror gets the consumers of its source. Each test has a namespace and a link. */
class LaterObjectsTest {
    private final Site west = Site.west();
    private String shop = "";

    private void mirror(Site source, String name) {
        shop = name;
        source.apply("{kind: Namespace, metadata: {name: " + shop + "}}");
        apply(source, "Stream", "orders", "");
        west.link(shop, source.url());
        var order = new Mirroring.Order(shop, List.of("*"), shop, false, false, false);
        Mirroring.apply(west, order, false, _ -> {});
        west.awaitLink(shop);
    }

    private void apply(Site site, String kind, String name, String spec) {
        site.apply(
                "{kind: %s, metadata: {namespace: %s, name: %s}, spec: {%s}}"
                        .formatted(kind, shop, name, spec));
    }

    private Report<PromotionResult> promote(boolean acceptLoss) {
        return Promotion.run(
                west, new Promotion.Order(shop, List.of(), acceptLoss, false), _ -> {});
    }

    private String leftBehind() {
        return ObjectFacts.of(west.admin().get("Stream", shop, "orders").getFirst()).leftBehind();
    }

    private List<String> names() {
        return west.admin().get("", shop, "").stream().map(each -> each.ref().name()).toList();
    }

    @Test
    void aLaterGroupAndALaterPipelineKeepTheirWork() {
        Site east = Site.east();
        mirror(east, "later-objects");
        apply(east, "Stream", "paid", "");
        apply(east, "Group", "billing", "stream: orders");
        apply(
                east,
                "Pipeline",
                "checkout",
                "input: orders, stages: [{name: charge, outputs: [{name: o, stream: paid}]}]");
        east.publish(shop + "/orders", "billed", "open");
        try (Consumer billing =
                east.client().subscription(shop + "/orders").group("billing").open()) {
            billing.poll(Site.PATIENCE).ackAndWait();
        }

        Site.until(() -> names().containsAll(List.of("billing", "checkout", "paid")));
        PromotionResult result =
                Site.leisurely()
                        .until(() -> promote(false), report -> report.failure() == null)
                        .json();

        assertThat(result.pipelines().getFirst().open()).isEqualTo(2);
        try (Consumer billing =
                west.client().subscription(shop + "/orders").group("billing").open()) {
            assertThat(billing.poll(Site.PATIENCE).valueText()).isEqualTo("open");
        }
    }

    @Test
    @Tag("slow")
    void aChangedPipelineIsUpdatedAndADeletedOneGoes() {
        Site east = Site.east();
        mirror(east, "changed-objects");
        apply(east, "Pipeline", "checkout", "input: orders, stages: [{name: charge}]");
        Site.until(() -> names().contains("checkout"));

        apply(east, "Stream", "sent", "");
        apply(
                east,
                "Pipeline",
                "checkout",
                "input: orders, stages: [{name: charge}, {name: ship, after: [charge], outputs: [{name: o, stream: sent}]}]");
        Site.until(() ->
                west.admin().get("Pipeline", shop, "checkout").getFirst().yaml().contains("ship"));
        assertThat(names()).contains("sent");

        east.admin().delete(List.of(new ObjectRef("Pipeline", shop, "checkout")), true, false);
        Site.until(() -> !names().contains("checkout"));
        Site.eventually(() -> promote(false).failure() == null);
    }

    @Test
    @Tag("slow")
    void onlyAFollowerWhoseOriginalWasDeletedGoes() {
        Site east = Site.east();
        mirror(east, "renamed-objects");
        apply(west, "Group", "early", "stream: orders, mirror: true");
        apply(east, "Group", "shipping", "stream: orders");
        apply(east, "Schedule", "leap", "stream: orders, cron: '0 0 29 2 *'");
        Site.until(() -> names().containsAll(List.of("shipping", "leap")));

        apply(east, "Group", "delivery", "stream: orders");
        east.admin()
                .delete(
                        List.of(
                                new ObjectRef("Group", shop, "shipping"),
                                new ObjectRef("Schedule", shop, "leap")),
                        true,
                        false);

        Site.until(() -> leftBehind().startsWith("still has Group/" + shop + "/early, which"));
        Site.until(() -> !names().contains("shipping"));
        assertThat(names()).contains("early", "delivery").doesNotContain("leap");
        assertThat(promote(false).shortfall()).isEqualTo(FailureKind.CONFLICT);
    }

    @Test
    @Tag("slow")
    void aLaterStreamWithConsumersIsNamedUntilItIsMirrored() {
        try (Site source = new Site(1)) {
            mirror(source, "later-streams");
            apply(source, "Stream", "returns", "");
            apply(source, "Group", "refunding", "stream: returns");
            Site.until(() -> leftBehind().contains("Stream/later-streams/returns"));

            var order = new Mirroring.Order(shop, List.of("*"), shop, false, false, false);
            Mirroring.apply(west, order, false, _ -> {});
            west.awaitLink(shop);
            Site.until(() -> leftBehind().isEmpty());

            apply(source, "Stream", "claims", "");
            apply(source, "Group", "settling", "stream: claims");
            Site.until(() -> !leftBehind().isEmpty());
        }
        assertThat(promote(true).json().warnings().toString())
                .contains("Stream/later-streams/claims")
                .doesNotContain("Stream/later-streams/returns");
    }

    @Test
    @Tag("slow")
    void anObjectThatCannotFollowHoldsUpNoOtherAndIsNamedAfterTheSourceIsGone() {
        try (Site source = new Site(1)) {
            mirror(source, "namesakes");
            apply(west, "Group", "taken", "stream: orders");
            apply(source, "Group", "taken", "stream: orders");
            apply(source, "Group", "free", "stream: orders");
            Site.until(() -> {
                ObjectInfo orders = west.admin().get("Stream", shop, "orders").getFirst();
                return names().contains("free") && !ObjectFacts.of(orders).leftBehind().isEmpty();
            });

            assertThat(west.admin().group(shop + "/taken").mirror()).isFalse();
            Site.eventually(() ->
                    new Findings()
                            .check(west, shop, false).json().stream()
                                    .anyMatch(
                                            each -> each.kind() == Finding.Kind.INCOMPLETE_MIRROR));
            assertThat(promote(false).shortfall()).isEqualTo(FailureKind.CONFLICT);
        }
        assertThat(promote(true).json().warnings().toString())
                .contains("Group/namesakes/taken (a local object has its name)")
                .doesNotContain("Group/namesakes/free");
    }
}
