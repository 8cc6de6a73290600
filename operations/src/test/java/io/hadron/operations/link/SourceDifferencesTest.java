package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourceDifferencesTest {
    private static final List<ObjectInfo> HERE =
            List.of(
                    object(
                            "Stream",
                            "orders",
                            "type: Standard, mirror: {link: eu, stream: shop/orders}"),
                    object("Stream", "letters", "mirror: {link: eu, stream: shop/letters}"),
                    object(
                            "Group",
                            "billing",
                            "stream: orders, deadLetter: letters, mirror: true"));

    private static ObjectInfo object(String kind, String name, String spec) {
        return new ObjectInfo(
                new ObjectRef(kind, "shop", name), 1, 1, "{spec: {" + spec + "}}", "", "", 0);
    }

    private static ChosenMirrors choose(String... streams) {
        return new ChosenMirrors(new Promotion.Order("eu", List.of(streams), false, true), HERE);
    }

    @Test
    void namesAllThatApplicationsWouldMiss() {
        List<ObjectInfo> source =
                List.of(
                        object("Stream", "orders", "type: OutTable"),
                        object("Stream", "letters", "mirror: {link: asia}"),
                        object("Stream", "later", ""),
                        object(
                                "Group",
                                "billing",
                                "stream: orders, deadLetter: letters, ordering: key"),
                        object("Group", "audit", "stream: orders"));
        assertThat(SourceDifferences.of(choose(), source))
                .containsExactly(
                        "Stream/shop/orders: type is Standard here, but OutTable at the source",
                        "the source of shop/letters is a mirror too, and its own lag is not checked",
                        "Group/shop/billing: ordering is unset here, but key at the source",
                        "the progress of the source's group audit on shop/orders is not copied: no group follows it",
                        "the source's stream shop/later has no mirror");
        assertThat(SourceDifferences.of(choose("shop/letters"), source)).hasSize(1);
    }

    @Test
    void aDryRunNeedsTheDeadLettersToo() {
        assertThatThrownBy(() -> choose("shop/orders"))
                .hasMessageContaining("into the mirror shop/letters");
    }
}
