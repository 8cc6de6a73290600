package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.LinkCalls;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private static LinkCalls.Survey survey(List<ObjectInfo> objects) {
        return new LinkCalls.Survey(objects, true, List.of(), List.of());
    }

    private static List<String> warnings(ChosenMirrors chosen, LinkCalls.Survey source) {
        return SourceDifferences.of(chosen, source).warnings();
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
        assertThat(warnings(choose(), survey(source)))
                .containsExactly(
                        "Stream/shop/orders: type is Standard here, but OutTable at the source",
                        "the source of shop/letters is a mirror too, and its own lag is not checked",
                        "Group/shop/billing: ordering is unset here, but key at the source",
                        "the progress of the source's group audit on shop/orders is not copied: no group follows it",
                        "the source's stream shop/later has no mirror");
        assertThat(warnings(choose("shop/letters"), survey(source))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"19, 0", "20, 1"})
    void anExportedOrderingIsAChoiceOnlyFromItsLevelOn(int level, int differences) {
        var group =
                new ObjectInfo(
                        new ObjectRef("Group", "shop", "billing"),
                        1,
                        1,
                        "{kind: Group, spec: {stream: orders, deadLetter: letters, ordering: none}}",
                        "{\"featureLevel\":" + level + "}",
                        "",
                        0);

        assertThat(warnings(choose(), survey(List.of(group)))).hasSize(differences);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Group     | stream: orders                   | true  | true
                    Pipeline  | input: orders                    | true  | true
                    Schedule  | stream: orders                   | true  | true
                    Connector | source: files, output: orders    | true  | true
                    Group     | stream: later                    | true  | false
                    Pipeline  | input: later                     | true  | false
                    Job       | input: orders                    | false | false
                    """)
    void onlyWorkThatStaysBehindPreventsAPromotion(
            String kind, String spec, boolean ofAll, boolean ofNamed) {
        var source = survey(List.of(object("Stream", "later", ""), object(kind, "new", spec)));
        assertThat(SourceDifferences.of(choose(), source).lacksWork()).isEqualTo(ofAll);
        assertThat(SourceDifferences.of(choose("shop/orders", "shop/letters"), source).lacksWork())
                .isEqualTo(ofNamed);
    }

    @ParameterizedTest
    @CsvSource({"'*', false", "shop, true", "default, true"})
    void aTokenThatMayNotViewAllGroupsPreventsAPromotion(String namespace, boolean lacksWork) {
        String role = "{spec: {allow: [{namespace: '%s', view: ['*']}]}}".formatted(namespace);
        var source = new LinkCalls.Survey(List.of(), true, List.of(), List.of(role));
        assertThat(SourceDifferences.of(choose(), source).lacksWork()).isEqualTo(lacksWork);
    }

    @ParameterizedTest
    @CsvSource({"charge, false", "ship, true"})
    void anOutdatedPipelinePreventsAPromotion(String stage, boolean lacksWork) {
        String spec = "input: orders, stages: [{name: %s}]";
        var chosen =
                new ChosenMirrors(
                        new Promotion.Order("eu", List.of(), false, true),
                        List.of(
                                HERE.getFirst(),
                                object(
                                        "Pipeline",
                                        "flow",
                                        "mirror: true, " + spec.formatted("charge"))));
        var source = survey(List.of(object("Pipeline", "flow", spec.formatted(stage))));
        assertThat(SourceDifferences.of(chosen, source).lacksWork()).isEqualTo(lacksWork);
    }

    @Test
    void aDryRunNeedsTheDeadLettersToo() {
        assertThatThrownBy(() -> choose("shop/orders"))
                .hasMessageContaining("into the mirror shop/letters");
    }

    @Test
    void namesWorkAndLimitsThatStayBehind() {
        var chosen =
                new ChosenMirrors(
                        new Promotion.Order("eu", List.of(), false, true),
                        List.of(
                                object(
                                        "Stream",
                                        "orders",
                                        "retention: {time: 36h, size: 2GiB}, mirror: {link: eu, stream: shop/orders}"),
                                object("Account", "both", "")));
        List<ObjectInfo> source =
                List.of(
                        object("Stream", "orders", "retention: {time: 2d, size: 900MiB}"),
                        object("Connector", "hook", "input: orders, sink: {type: http}"),
                        object("Job", "count", ""),
                        object("Account", "both", ""),
                        object("Plugin", "code", ""));

        assertThat(warnings(chosen, survey(source)))
                .satisfiesExactly(
                        text ->
                                assertThat(text)
                                        .contains("retention.time is only 36h here, but 2d"),
                        text -> assertThat(text).contains("Connector/shop/hook stays behind"),
                        text -> assertThat(text).contains("Job/shop/count stays behind"),
                        text -> assertThat(text).contains("Plugin/shop/code stays behind"));
    }

    @Test
    void saysWhatTheListMayLack() {
        String role =
                "{spec: {allow: [{namespace: 'sh*', consume: ['*'], view: ['%s']}, {namespace: default, view: ['*']}]}}";
        assertThat(
                        warnings(
                                choose(),
                                new LinkCalls.Survey(
                                        List.of(),
                                        true,
                                        List.of(),
                                        List.of(role.replace("%s", "*")))))
                .isEmpty();
        assertThat(
                        warnings(
                                        choose(),
                                        new LinkCalls.Survey(
                                                List.of(),
                                                false,
                                                List.of("shop/orders"),
                                                List.of(role.replace("%s", "a*"))))
                                .toString())
                .contains("too old", "may not view all", "lacks kafkaGroups");
    }
}
