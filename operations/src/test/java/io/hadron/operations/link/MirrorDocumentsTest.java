package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.model.FeatureLevel;
import io.hadron.operations.Report;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorDocumentsTest {
    private static ObjectInfo object(String kind, String name, String spec) {
        return new ObjectInfo(
                new ObjectRef(kind, "shop", name),
                1,
                1,
                "{kind: Role, spec: {" + spec + "}}",
                "",
                "",
                0);
    }

    private static Report<String> mirror(
            String pattern, List<ObjectInfo> source, ObjectInfo... local) {
        var documents =
                new MirrorDocuments(
                        new Mirroring.Order("eu", List.of(), "shop", false, false, false),
                        new LinkCalls.Survey(source, true, List.of(), List.of()),
                        List.of(local),
                        FeatureLevel.SAFE_DEFAULTS,
                        false);
        documents.add(StreamPattern.parse(pattern, "shop"));
        return documents.yaml();
    }

    private static ObjectInfo bare(String kind, String namespace, String name) {
        return new ObjectInfo(new ObjectRef(kind, namespace, name), 1, 1, "{spec: {}}", "", "", 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Group    | stream: orders, deadLetter: fresh                                 | true
                    Group    | stream: orders, deadLetter: ours                                  | false
                    Pipeline | input: orders, deadLetter: ours                                   | false
                    Pipeline | input: orders, stages: [{outputs: [{stream: fresh}]}]             | true
                    Pipeline | input: orders, stages: [{outputs: [{stream: ours}]}]              | false
                    Pipeline | input: orders, stages: [{outputs: [{namespace: new, stream: a}]}] | true
                    Pipeline | input: orders, stages: [{outputs: [{namespace: pay, stream: a}]}] | false
                    Pipeline | input: orders, stages: [{call: child}]                            | false
                    """)
    void aLinkAddsNoWriterOfLocalObjects(String kind, String spec, boolean added) {
        ObjectInfo writer = object(kind, "writer", spec);
        ObjectInfo orders = object("Stream", "orders", "mirror: {link: eu, stream: shop/orders}");
        ObjectInfo ours = object("Stream", "ours", "");
        ObjectInfo child = object("Pipeline", "child", "input: orders");
        List<ObjectInfo> source =
                List.of(
                        object("Stream", "orders", ""),
                        object("Stream", "fresh", ""),
                        bare("Stream", "new", "a"),
                        bare("Stream", "pay", "a"),
                        ours,
                        child,
                        writer);
        var documents =
                new MirrorDocuments(
                        new Mirroring.Order("eu", List.of(), "", false, false, false),
                        new LinkCalls.Survey(source, true, List.of(), List.of()),
                        List.of(
                                bare("Namespace", "", "shop"),
                                bare("Namespace", "", "pay"),
                                orders,
                                ours,
                                child),
                        FeatureLevel.SAFE_DEFAULTS,
                        false);

        assertThat(documents.missing(List.of(orders.ref())).containsKey(writer.ref()))
                .isEqualTo(added);
    }

    @Test
    void carriesSettingsGroupsAndDeadLetters() {
        List<ObjectInfo> source =
                List.of(
                        object(
                                "Stream",
                                "orders",
                                "partitions: 4, replicas: 5, maxRecordSize: 2MiB, retention: {compact: true}, mirror: {restore: x}"),
                        object("Stream", "letters", ""),
                        object("Stream", "other", ""),
                        object(
                                "Group",
                                "billing",
                                "stream: orders, ordering: key, maxInFlight: 7, deadLetter: letters"));
        assertThat(mirror("ord*", source).json())
                .isEqualToIgnoringWhitespace(
                        """
                        kind: Namespace metadata: name: shop
                        --- kind: Stream metadata: namespace: shop name: orders
                        spec: retention: compact: true mirror: link: eu stream: shop/orders
                        --- kind: Group metadata: namespace: shop name: billing
                        spec: stream: orders ordering: key maxInFlight: 7 deadLetter: letters mirror: true
                        --- kind: Stream metadata: namespace: shop name: letters
                        spec: mirror: link: eu stream: shop/letters
                        """);
    }

    @Test
    void keepsLocalSettingsOriginalsAndOtherMirrors() {
        Report<String> result =
                mirror(
                        "*/*",
                        List.of(
                                object("Stream", "kept", "retention: {time: 9d}"),
                                object("Stream", "ours", "mirror: {link: us}"),
                                object("Stream", "third", "")),
                        object(
                                "Stream",
                                "kept",
                                "retention: {time: 2d}, mirror: {link: eu, stream: shop/kept}"),
                        object("Stream", "ours", ""),
                        object("Stream", "third", "mirror: {link: asia, stream: shop/third}"));
        assertThat(result.json()).contains("time: 2d").doesNotContain("ours", "third");
        assertThat(String.join(" ", result.notes()))
                .contains("Skipped shop/ours", "Skipped shop/third");
    }

    @Test
    void aPipelineBringsItsCalleesItsCallersAndTheirEvents() {
        List<ObjectInfo> source =
                List.of(
                        object("Stream", "orders", ""),
                        object("Stream", "outcomes", ""),
                        object(
                                "Pipeline",
                                "parent",
                                "input: orders, events: {stream: outcomes}, stages: [{name: s, call: child}]"),
                        object("Pipeline", "child", "input: parcels"),
                        object("Stream", "parcels", ""));

        for (String stream : List.of("orders", "parcels")) {
            assertThat(mirror(stream, source).json())
                    .contains(
                            "shop/orders",
                            "shop/parcels",
                            "shop/outcomes",
                            "name: parent",
                            "name: child");
        }
        assertThat(mirror("orders", source.subList(0, 3)).notes().toString())
                .contains("Pipeline/shop/parent stays behind: it needs Pipeline/shop/child");
        assertThat(mirror("orders", source.subList(0, 4)).notes().toString())
                .contains("it needs Stream/shop/parcels");
    }

    @Test
    void aPatternMustBeValidAndMatch() {
        List<ObjectInfo> source = List.of(object("Stream", "aba", ""));
        assertThat(mirror("s*/a*b*a", source).json()).contains("name: aba");
        for (String pattern : List.of("ab*ba", "ab", "a.a", "other/*", "*c*")) {
            assertThatThrownBy(() -> mirror(pattern, source))
                    .hasMessageContaining("no stream of eu matches");
        }
        assertThatThrownBy(() -> mirror("a/b/c", source)).hasMessageContaining("is no pattern");
    }

    @Test
    void aPipelineBringsItsOutputsAndTheirPipelines() {
        List<ObjectInfo> source =
                List.of(
                        object("Stream", "orders", ""),
                        object(
                                "Pipeline",
                                "first",
                                "input: orders, stages: [{name: s, outputs: [{name: o, stream: paid}]}]"),
                        object("Pipeline", "second", "input: paid, history: 7"),
                        object("Stream", "paid", ""));

        assertThat(
                        mirror(
                                        "orders",
                                        source,
                                        object(
                                                "Pipeline",
                                                "second",
                                                "input: paid, unique: key, mirror: true"))
                                .json())
                .contains("stream: shop/paid", "name: second", "history: 7")
                .doesNotContain("unique");
        Report<String> hidden = mirror("orders", source.subList(0, 3));
        assertThat(hidden.json()).contains("shop/orders").doesNotContain("name: first");
        assertThat(hidden.notes().toString()).contains("it needs Stream/shop/paid");
    }
}
