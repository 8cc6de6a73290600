package io.hadron.operations.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Owned;
import io.hadron.ddl.DocumentView;
import io.hadron.objectstore.DirectoryStore;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Chain;
import io.hadron.operations.backup.format.ChainCheck;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.LostRanges;
import io.hadron.operations.backup.format.MemoryStore;
import io.hadron.operations.backup.format.PointReader;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.operations.backup.format.SavedDocument;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.inspect.PointChoice;
import io.hadron.operations.plugin.PluginStore;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.testkit.LocalHadron;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Restores the stored backup of format 1. Its first point was made while the transaction of the
 * record {@code late} was open.
 */
class RestoreTest {
    private static final String ORDERS = "shop/orders";
    private static final List<String> RECORDS =
            List.of("0/2 a", "0/3 b", "0/4 c", "0/5 late", "0/6 d", "1/1 e");
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final RestoreOptions ALL = new RestoreOptions(null, List.of(), null, null, true);
    private static final LocalHadron HADRON = LocalHadron.startSecured().patience(WAIT);
    private static final HadronClient CLIENT = HADRON.connectAs("admin");

    private final MemoryStore store =
            MemoryStore.copyOf(new DirectoryStore(Path.of("src/test/resources/backup-format-1")));
    private final Mortal call = new Mortal(CLIENT, Integer.MAX_VALUE);
    private final Admin admin = HADRON.admin();

    @AfterAll
    static void stop() {
        CLIENT.close();
        HADRON.close();
    }

    @AfterEach
    void deleteAll() {
        List<ObjectRef> all =
                Stream.of(
                                admin.get("", "shop", ""),
                                admin.get("Role", "", "clerk"),
                                admin.get("Link", "", ""))
                        .flatMap(List::stream)
                        .map(ObjectInfo::ref)
                        .distinct()
                        .toList();
        if (!all.isEmpty()) {
            admin.delete(all, true);
        }
    }

    private static RestoreOptions only(String stream) {
        return new RestoreOptions(null, List.of(stream), null, null, false);
    }

    private static List<String> records(String stream) {
        return HADRON.outputs(stream).stream()
                .map(each -> each.partition() + "/" + each.offset() + " " + each.valueText())
                .toList();
    }

    private Document work(Kind kind, String name) {
        return Objects.requireNonNull(new Documents(admin, "shop").find(kind, name));
    }

    private SavedPoint newest() {
        Catalog catalog = Catalog.read(store);
        return catalog.open(catalog.manifest(new Chain(1, 2), 2));
    }

    private PointReader check(List<SavedStream> streams, PointReader.Sink needed) {
        Catalog catalog = Catalog.read(store);
        return PointReader.check(
                catalog,
                ChainCheck.of(catalog, new Chain(1, 2)).manifests(),
                streams,
                false,
                needed,
                _ -> {});
    }

    private void assertRestored() {
        assertThat(records(ORDERS)).isEqualTo(RECORDS);
        assertThat(admin.offsets(ORDERS, StartAt.first()).getFirst().lowMark()).isEqualTo(2);
        assertThat(admin.group("shop/billing").lag()).isEqualTo(4);
        assertThat(admin.group("shop/audit").paused()).isTrue();
        assertThat(admin.pipelines().describe("shop/ship").paused()).isTrue();
        GroupInfo sink = admin.group(work(Kind.CONNECTOR, "hook").group());
        assertThat(sink.paused()).isTrue();
        assertThat(sink.lag()).isEqualTo(3);
        assertThat(work(Kind.CONNECTOR, "hook").spec().get("ordering")).isEqualTo("key");
        for (SavedDocument saved : newest().contents().documents()) {
            if (!saved.ref().name().equals("clicks") && !Owned.isOwned(saved.ref().name())) {
                assertHas(
                        DocumentViews.of(new ClusterObjects(admin, "").get(saved.ref()).yaml()),
                        DocumentViews.of(saved.yaml()));
            }
        }
    }

    /** Later versions may render more fields. The defaults that this one wrote are no choices. */
    private static void assertHas(DocumentView document, DocumentView saved) {
        assertThat(document.fields().get("metadata")).isEqualTo(saved.fields().get("metadata"));
        assertThat(document.yaml()).doesNotContain("restor", "mirror");
        saved.spec()
                .fields()
                .forEach((field, value) -> {
                    if (field.equals("ordering")
                            || (field.equals("maxDeliveries") && saved.deadLetter().isEmpty())) {
                        assertThat(document.spec().fields()).doesNotContainKey(field);
                    } else {
                        assertThat(document.spec().fields()).containsEntry(field, value);
                    }
                });
    }

    private void assertRefused(
            Call caller, ObjectStore from, RestoreOptions options, String message) {
        List<ObjectInfo> before = admin.get(String.join(",", Draft.KINDS), "", "");
        assertThatThrownBy(() -> Restore.run(caller, from, options))
                .isInstanceOfAny(OperationFailure.class, HadronException.class)
                .hasMessageContaining(message);
        assertThat(admin.get(String.join(",", Draft.KINDS), "", "")).isEqualTo(before);
    }

    @Test
    void everyVersionRestoresFormatOne() throws Exception {
        Restore.run(call, store, ALL);

        assertRestored();
        assertThat(records("shop/clicks")).containsExactly("0/1 click");
        assertThat(call.said()).noneMatch(line -> line.contains("retention"));
        try (var billing = HADRON.subscription(ORDERS).group("billing").open()) {
            assertThat(
                            Stream.generate(() ->
                                            Objects.requireNonNull(billing.poll(WAIT)).valueText())
                                    .limit(4))
                    .containsExactlyInAnyOrder("b", "late", "d", "e");
        }
        admin.pipelines().resume("shop/ship");
        CompletableFuture<StageTask> first = new CompletableFuture<>();
        try (var _ =
                HADRON.stage("shop/ship", "pack")
                        .maxInFlight(1)
                        .handle(task -> {
                            first.complete(task);
                            return StageOutcome.done();
                        })) {
            assertThat(first.get(1, TimeUnit.MINUTES).root().valueText()).isEqualTo("open");
        }
        HADRON.publish("shop/payments", Event.record("k", "packed").id("p1"));
        assertThat(records("shop/payments")).hasSize(2);
        assertThat(HADRON.publish(ORDERS, Event.record("k", "new").partition(0)).offset())
                .isGreaterThan(6);
        PluginStore plugin = new PluginStore(HADRON, work(Kind.PLUGIN, "echo"));
        assertThat(plugin.fetch(plugin.versions().getFirst(), OutputStream.nullOutputStream()))
                .isTrue();
        assertRefused(call, store, ALL, "this restore has finished before");
    }

    @Test
    @Tag("slow")
    void repeatingResumesAfterAKillAtEveryStep() {
        Set<String> states = new HashSet<>();
        for (int uses = 0; isKilled(uses); uses++) {
            DocumentView orders = new ClusterObjects(admin, "").view(Draft.stream(ORDERS));
            states.add(
                    orders.equals(DocumentView.NONE)
                            ? "absent"
                            : orders.isMirror() ? "mirror" : "promoted");
            if (!orders.equals(DocumentView.NONE)) {
                assertRefused(call, store, only(ORDERS), "from an unfinished restore");
                if (!orders.isMirror()) {
                    assertThatThrownBy(() -> GivingUp.run(call, store, ALL))
                            .hasMessageContaining("may have new records");
                }
                Restore.run(call, store, ALL);
                assertRestored();
                deleteAll();
            }
        }
        assertThat(states).containsExactlyInAnyOrder("absent", "mirror", "promoted");
    }

    private boolean isKilled(int uses) {
        try {
            Restore.run(new Mortal(CLIENT, uses), store, ALL);
            return false;
        } catch (IllegalStateException e) {
            assertThat(e).hasMessage("killed");
            return true;
        }
    }

    @Test
    void anImportResumesInItsMiddle() {
        String firstPack = store.files.firstKey();
        store.isUnreadable =
                file -> file.equals(firstPack) && !admin.get("Stream", "shop", "").isEmpty();
        assertThatThrownBy(() -> Restore.run(call, store, ALL)).hasMessageContaining(firstPack);
        assertThatThrownBy(() -> GivingUp.run(call, store, only(ORDERS)))
                .hasMessageContaining("no unfinished restore");
        GivingUp.run(call, store, ALL);
        assertThat(admin.get("Stream,Group,Pipeline,Connector,Job,Plugin", "shop", "")).isEmpty();
        assertThatThrownBy(() -> Restore.run(call, store, ALL)).hasMessageContaining(firstPack);
        assertThatThrownBy(() -> HADRON.publish(ORDERS, Event.record("k", "early")))
                .hasMessageContaining("READ_ONLY_MIRROR");

        store.isUnreadable = _ -> false;
        SavedStream orders =
                newest().contents().streams().stream()
                        .filter(each -> each.name().equals(ORDERS))
                        .findAny()
                        .orElseThrow();
        SavedStream half =
                new SavedStream(
                        ORDERS, orders.id(), 0, List.of(new SavedPartition(2, 4, 4, "", 0, 0)));
        Mirror mirror =
                new Mirror(
                        ORDERS, admin.get("Stream", "shop", "orders").getFirst().id(), half, null);
        new RecordImport(CLIENT, List.of(mirror), new UploadPace(call, List.of()), _ -> {})
                .run(check(List.of(half), (_, _) -> {}), new LostRanges());
        assertThat(records(ORDERS)).isEqualTo(RECORDS.subList(0, 2));

        Restore.run(call, store, ALL);
        assertRestored();
    }

    @Test
    void eachBadFileIsRefusedBeforeAnyChange() {
        store.files.forEach((file, bytes) -> {
            MemoryStore bad = MemoryStore.copyOf(store);
            bad.bytes(file)[bytes.length / 3] ^= 1;
            assertRefused(call, bad, ALL, file);
            bad.files.put(file, Arrays.copyOf(bytes, bytes.length - 1));
            assertRefused(call, bad, ALL, file);
            bad.files.remove(file);
            assertRefused(call, bad, ALL, file);
        });
        store.files.put("moved/0000000003.manifest.json", new byte[1]);
        assertRefused(call, store, ALL, "moved/0000000003.manifest.json");
    }

    @Test
    void conflictsRightsAndNodesAreCheckedBeforeAnyChange() {
        assertRefused(
                call, store, new RestoreOptions(null, List.of(), null, 3, false), "TOO_FEW_NODES");
        assertRefused(call, store, only("shop/order"), "does not have Stream/shop/order");
        try (HadronClient operator = HADRON.connectAs("operator")) {
            assertRefused(new Mortal(operator, Integer.MAX_VALUE), store, ALL, "FORBIDDEN");
        }
        HADRON.applyYaml("{kind: Namespace, metadata: {name: shop}}");
        admin.createStream("shop/dead");
        assertRefused(call, store, ALL, "Stream/shop/dead exists");

        Restore.run(call, store, only(ORDERS));
        assertThat(call.said())
                .anyMatch(line -> line.contains("Stream/shop/dead exists and stays"));
    }

    @Test
    void aSavedMirrorBecomesAnOrdinaryStream() {
        MemoryStore mirrored = new MemoryStore();
        SavedPartition expired = new SavedPartition(3_000_000_000L, 3_000_000_000L, 0, "", 0, 0);
        try (PointWriter writer = new PointWriter(mirrored, "other", 1, null)) {
            writer.commit(
                    Instant.EPOCH,
                    new Contents(
                            List.of(),
                            List.of(
                                    new SavedDocument(
                                            Draft.stream(ORDERS),
                                            "spec: {mirror: {link: eu}}",
                                            false),
                                    new SavedDocument(
                                            new ObjectRef("Group", "shop", "billing"),
                                            "spec: {stream: orders, mirror: true}",
                                            false)),
                            List.of(new SavedStream(ORDERS, 1, 2048, List.of(expired, expired))),
                            List.of(),
                            List.of()),
                    Coverage.UNKNOWN);
        }
        Restore.run(call, mirrored, ALL);

        assertThat(call.said()).anyMatch(line -> line.contains("was a mirror"));
        assertThat(admin.get("Stream", "shop", "orders").getFirst().yaml())
                .contains("2KiB")
                .doesNotContain("mirror");
        assertThat(HADRON.publish(ORDERS, Event.record("k", "new").partition(1)).offset())
                .isGreaterThanOrEqualTo(expired.end());
    }

    @Test
    void anExistingRoleStays() {
        HADRON.applyYaml("{kind: Role, metadata: {name: clerk}, spec: {cluster: admin}}");
        Restore.run(call, store, ALL);

        assertThat(admin.get("Role", "", "clerk").getFirst().yaml()).contains("admin");
        assertThat(call.said())
                .filteredOn(line -> line.contains("exists and stays"))
                .singleElement()
                .asString()
                .contains("Role/clerk");
    }

    @Test
    void aStreamBringsItsGroupsAndDeadLettersUnlessItIsRenamed() {
        assertThat(Restore.run(call, store, only(ORDERS)).objects())
                .containsExactlyInAnyOrder(
                        "Namespace/shop",
                        "Stream/shop/orders",
                        "Stream/shop/dead",
                        "Group/shop/billing",
                        "Group/shop/audit");
        assertThat(call.said()).anyMatch(line -> line.contains("Connector/shop/hook is left out"));

        Instant first = Catalog.read(store).manifest(new Chain(1, 2), 1).time();
        Instant at = PointChoice.time(call, first.atZone(call.zone()).toLocalDateTime().toString());
        assertThat(
                        Restore.run(
                                        call,
                                        store,
                                        new RestoreOptions(
                                                at, List.of(ORDERS), "shop/old", 1, false))
                                .objects())
                .containsExactly("Stream/shop/old");
        assertThat(records("shop/old")).containsExactly("0/2 a", "0/3 b", "0/4 c", "0/6 d");
        assertThat(admin.group("shop/billing").lag()).isEqualTo(4);
    }

    @Test
    void retentionThatDeletesRestoredRecordsIsNamed() {
        SavedPoint point = newest();
        Expiry expiry = new Expiry(point.contents().streams());
        check(point.contents().streams(), expiry);
        List<Draft> drafts =
                new Scope(point, only("shop/clicks"), new ClusterObjects(admin, "tag")).drafts();

        assertThat(expiry.warnings(drafts, point.manifest().time())).isEmpty();
        assertThat(expiry.warnings(drafts, point.manifest().time().plusSeconds(61)))
                .singleElement()
                .asString()
                .contains("retention.time 1m", "shop/clicks", "--keep-all");
    }
}
