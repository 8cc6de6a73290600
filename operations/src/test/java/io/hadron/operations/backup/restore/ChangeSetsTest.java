package io.hadron.operations.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectRef;
import io.hadron.core.cluster.planner.ChangeHeap;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.operations.backup.format.SavedDocument;
import io.hadron.testkit.LocalHadron;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ChangeSetsTest {
    private static Draft draft(String kind, String namespace, String name, String yaml) {
        ObjectRef ref = new ObjectRef(kind, namespace, name);
        return Draft.of(ref, new SavedDocument(ref, yaml, false), null);
    }

    @Test
    void shortDocumentsWithManyStagesOrPartitionsFitASmallHeap() {
        List<String> stages = IntStream.range(0, 100).mapToObj(i -> "{name: s" + i + "}").toList();
        List<Draft> drafts = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            drafts.add(draft("Stream", "shop", "s" + i, "spec: {partitions: 400}"));
            drafts.add(
                    draft(
                            "Pipeline",
                            "shop",
                            "p" + i,
                            "spec: {input: s0, stages: " + stages + "}"));
        }
        int count = 0;
        for (var set : new ChangeSets(drafts, Draft::document, Map.of()).sets) {
            var file = new SourceFile("set", set.files().getFirst().text());
            var documents = DdlParser.parse(List.of(file)).documents();
            assertThat(documents.stream().mapToLong(ChangeHeap::ofNew).sum())
                    .isLessThan(ChangeHeap.limit(128 << 20));
            count += documents.size();
        }
        assertThat(count).isEqualTo(drafts.size());
    }

    @Test
    @Tag("slow")
    void aLaterSetMayNameEarlierObjectsAndExceedTheSavedQuota() {
        Draft shop = draft("Namespace", "", "shop", "spec: {quota: {partitions: 1}}");
        List<Draft> drafts =
                new ArrayList<>(
                        List.of(
                                shop,
                                draft("Stream", "shop", "orders", ""),
                                draft(
                                        "Account",
                                        "shop",
                                        "crm",
                                        "spec: {endpoint: 'http://127.0.0.1'}")));
        IntStream.range(0, 9_000)
                .forEach(i -> drafts.add(draft("Role", "", "r" + i, "spec: {cluster: view}")));
        drafts.add(
                draft(
                        "Connector",
                        "shop",
                        "hook",
                        "spec: {sink: webhook, input: orders, account: crm}"));
        ChangeSets sets = new ChangeSets(drafts, draft -> draft.staged("t"), Map.of("shop", shop));
        try (LocalHadron hadron = LocalHadron.start()) {
            sets.check(hadron.admin());
            sets.apply(hadron.admin(), Draft.Branch.NONE);
            assertThat(new ClusterObjects(hadron.admin(), "t").staged())
                    .extracting(ObjectRef::name)
                    .containsExactly("orders", "hook");
        }
    }
}
