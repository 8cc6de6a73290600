package io.hadron.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list that an operator sees before the upgrade to safe defaults. */
class ChangedDefaultsTest {
    private static final List<ObjectInfo> STORED =
            List.of(
                    object("Stream", "orders", "retention: {time: 7d}"),
                    object("Stream", "unread", "retention: {time: 7d}"),
                    object("Stream", "dead", ""),
                    object("Stream", "prices", "retention: {compact: true}"),
                    object("Stream", "plain", ""),
                    object("Stream", "copy", "mirror: {link: eu}"),
                    object("Group", "counting", "stream: plain, maxDeliveries: 3"),
                    object("Group", "careful", "stream: plain, deadLetter: dead"),
                    object("Group", "cache", "stream: prices, deadLetter: dead"),
                    object("Group", "follower", "stream: prices, mirror: true"),
                    object("Connector", "hook", "sink: mine, input: plain"),
                    object("Connector", "loose", "sink: mine, input: plain, ordering: none"),
                    object(
                            "Pipeline",
                            "caller",
                            "input: orders, unique: key, stages: [{name: a, call: child}]"),
                    object(
                            "Pipeline",
                            "child",
                            "input: plain, stages: [{name: a, outputs: [{name: o, stream: unread}]}, {name: u, onFailure: [a]}]"));

    private static ObjectInfo object(String kind, String name, String spec) {
        String yaml = "{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec);
        return new ObjectInfo(new ObjectRef(kind, "default", name), 1, 1, yaml, "", "", 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    onUnknown: fail              | Pipeline/default/child
                    --abandon                    | Pipeline/default/child
                    dedupe: 0s                   | Pipeline/default/child
                    historyTime                  | Pipeline/default/caller
                    set the key                  | Pipeline/default/child
                    undoes                       | Pipeline/default/child
                    ordering: none, after        | Group/default/cache
                    ordering: none, before       | Connector/default/hook
                    deadLetter: none             | Group/default/counting
                    remove maxDeliveries         | Group/default/counting
                    --records-only               | Stream/default/copy
                    retention.unfinished: delete | Stream/default/orders Stream/default/prices
                    """)
    void eachChangeNamesOnlyTheObjectsThatItConcerns(String keep, String objects) {
        assertThat(ChangedDefaults.of(STORED))
                .filteredOn(change -> change.keep().contains(keep))
                .singleElement()
                .satisfies(
                        change -> assertThat(change.objects()).containsExactly(objects.split(" ")));
    }

    @Test
    void aStreamIsNamedIfItsNodeSaysThatItWillGrow() {
        ObjectInfo early = object("Stream", "early", "replicas: 1");
        List<ObjectInfo> stored =
                List.of(
                        new ObjectInfo(early.ref(), 1, 1, early.yaml(), "{\"growsFrom\":1}", "", 0),
                        object("Stream", "chosen", "replicas: 1"));
        assertThat(ChangedDefaults.of(stored))
                .singleElement()
                .satisfies(change ->
                        assertThat(change.objects()).containsExactly("Stream/default/early"));
    }

    @Test
    void aDeadLetterStreamWithATimeIsNamed() {
        List<ObjectInfo> stored =
                List.of(
                        object("Stream", "dead", "retention: {time: 7d}"),
                        object("Group", "g", "stream: plain, deadLetter: dead"));
        assertThat(ChangedDefaults.of(stored))
                .singleElement()
                .satisfies(change ->
                        assertThat(change.objects()).containsExactly("Stream/default/dead"));
    }

    @Test
    void aTimeoutIsNamedOnlyIfItMayWaitForAnOutput() {
        String spec = "input: in, timeout: 2d, stages: [{name: a, outputs: [{name: o}]}]";
        List<ObjectInfo> stored =
                List.of(
                        object("Pipeline", "bills", spec.replace("o}", "o, stream: out}")),
                        object("Pipeline", "quiet", spec));
        assertThat(ChangedDefaults.of(stored))
                .filteredOn(change -> change.change().contains("cancelOn"))
                .singleElement()
                .satisfies(change ->
                        assertThat(change.objects()).containsExactly("Pipeline/default/bills"));
    }

    @Test
    void onlyReadersThatAskForTypesGetEventsUnwrapped() {
        List<ObjectInfo> stored =
                List.of(
                        object("Group", "all", "stream: in"),
                        object("Group", "typed", "stream: in, types: [made]"),
                        object("Pipeline", "all", "input: in, stages: [{name: a}]"),
                        object(
                                "Pipeline",
                                "typed",
                                "input: in, triggers: [made], stages: [{name: a}]"));
        assertThat(ChangedDefaults.of(stored))
                .filteredOn(change -> change.change().contains("CloudEvent"))
                .singleElement()
                .satisfies(change ->
                        assertThat(change.objects())
                                .containsExactly("Group/default/typed", "Pipeline/default/typed"));
    }

    private static ObjectInfo deployed(String name, String branch, long revision) {
        ObjectInfo stream = object("Stream", name, "");
        return new ObjectInfo(stream.ref(), 1, 1, stream.yaml(), "", branch, revision);
    }

    @Test
    void aBranchIsNamedIfItsLastApplyLackedObjects() {
        List<ObjectInfo> stored =
                List.of(deployed("a", "main", 1), deployed("b", "main", 2), deployed("c", "x", 1));
        assertThat(ChangedDefaults.of(stored))
                .singleElement()
                .satisfies(change -> {
                    assertThat(change.change()).contains("branch main");
                    assertThat(change.objects()).containsExactly("Stream/default/a");
                });
    }

    @Test
    void aPipelineIsNamedIfItsNamespaceHasADiskQuota() {
        ObjectInfo pipeline =
                object("Pipeline", "p", "input: in, unique: key, stages: [{name: a}]");
        assertThat(ChangedDefaults.of(List.of(object("Namespace", "default", ""), pipeline)))
                .noneMatch(change -> change.keep().contains("quota"));
        assertThat(
                        ChangedDefaults.of(
                                List.of(
                                        object("Namespace", "default", "quota: {disk: 1GiB}"),
                                        pipeline)))
                .filteredOn(change -> change.keep().contains("quota"))
                .singleElement()
                .satisfies(change ->
                        assertThat(change.objects()).containsExactly("Pipeline/default/p"));
    }

    @Test
    void anUnreadableDocumentDoesNotPassAsUnchanged() {
        assertThat(ChangedDefaults.of(List.of(object("Group", "g", "stream: s, newer: 1"))))
                .singleElement()
                .satisfies(change -> assertThat(change.change()).contains("unknown"));
    }
}
