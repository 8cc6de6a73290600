package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.planner.OwnedObjects;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.SourceFile;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.RolePolicy;
import io.hadron.server.api.access.Target;
import io.hadron.server.session.RecordingFeed;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkRightsTest {
    private static final Caller CI =
            RecordingFeed.CALLER.as(Identity.token("ci", List.of("a", "b")));
    private static final MetadataState STATE =
            Shop.apply(
                    Shop.STATE,
                    """
                    {kind: Account, metadata: {name: crm}, spec: {endpoint: "http://127.0.0.1", secrets: {k: crm-key}}}
                    ---
                    {kind: Account, metadata: {name: erp}, spec: {secrets: {k: new-taken}}}
                    ---
                    {kind: Plugin, metadata: {name: code}}
                    ---
                    {kind: Connector, metadata: {name: inbox}, spec: {source: directory, output: stock}}
                    ---
                    {kind: Connector, metadata: {name: hook}, spec: {sink: webhook, input: orders, account: crm}}
                    ---
                    {kind: Job, metadata: {name: old}, spec: {run: wordcount, source: stream, config: {stream: orders}}}
                    ---
                    {kind: Job, metadata: {name: young}, spec: {run: wordcount, source: directory, keep: 36500d}}
                    """);

    /** Takes rights such as {@code publish=stock}, and spreads them over two roles. */
    private static Guard guard(List<String> rights) {
        int half = rights.size() / 2;
        MetadataState state =
                Shop.apply(
                        STATE,
                        role("a", rights.subList(0, half))
                                + "\n---\n"
                                + role("b", rights.subList(half, rights.size())));
        return new Guard(CI, new RolePolicy(state), () -> state, _ -> Needs.EVERY_CALLER);
    }

    private static String role(String name, List<String> rights) {
        return "{kind: Role, metadata: {name: "
                + name
                + "}, spec: {allow: "
                + rights.stream().map(right -> "{namespace: shop, " + rule(right) + "}").toList()
                + "}}";
    }

    private static String rule(String right) {
        return right.equals("work") ? "work: true" : right.replace("=", ": [\"") + "\"]";
    }

    private static void assertLeast(String rights, Needs needs) {
        List<String> all = List.of(rights.split(" "));
        assertThat(guard(all).refusal(needs)).isNull();
        for (String missing : all) {
            Failure refusal =
                    guard(all.stream().filter(right -> !right.equals(missing)).toList())
                            .refusal(needs);
            assertThat(refusal).as("without " + missing).isNotNull();
            assertThat(refusal.getAdvice()).contains(rule(missing));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Connector | new  | source: directory, output: stock | connectors=new publish=stock
                    Connector | new  | stage: fulfil/reserve, run: code | connectors=new stages=fulfil/reserve
                    Connector | new  | source: changes, config: {stream: dead, id: a, revision: b}, output: stock | connectors=new consume=dead publish=stock
                    Connector | hook | sink: code, input: dead | connectors=hook consume=dead consume=orders accounts=crm
                    Job       | new  | run: code, source: stream, config: {stream: dead}, account: erp | jobs=new consume=dead accounts=erp
                    Plugin    | new  | size: 1 | plugins=new
                    Account   | new  | secrets: {k: new-key} | accounts=new
                    Account   | new  | secrets: {k: crm-key} | accounts=new accounts=crm-key
                    Account   | new  | secrets: {k: new-taken} | accounts=new accounts=new-taken
                    Account   | crm  | endpoint: "http://127.0.0.2", secrets: {k: crm-key} | accounts=crm consume=orders
                    Account   | crm  | endpoint: "http://127.0.0.1", secrets: {k: crm-key}, rate: 5 | accounts=crm
                    """)
    void aDocumentNeedsEveryRightThatAWorkerUsesForIt(
            String kind, String name, String spec, String rights) {
        Needs needs = applying(kind, name, spec);
        assertLeast(rights, needs);
        assertThat(
                        guard(List.of("work", "manage=*", "publish=*", "consume=*", "stages=*"))
                                .refusal(needs))
                .isNotNull();
    }

    private static Needs applying(String kind, String name, String spec) {
        DdlResult parsed =
                DdlParser.parse(
                        List.of(
                                new SourceFile(
                                        "a.yaml",
                                        "{kind: "
                                                + kind
                                                + ", metadata: {name: "
                                                + name
                                                + "}, spec: {"
                                                + spec
                                                + "}}")),
                        new NamespaceName("shop"));
        assertThat(parsed.problems()).isEmpty();
        return new Needs.OfDocument(parsed.documents().getFirst());
    }

    @Test
    void aViewerWhoReadsAllStreamsReadsTheOwnedOnesAndChangesNone() {
        Guard reader = guard(List.of("view=*", "consume=*"));
        assertThat(STATE.work().stream().flatMap(work -> OwnedObjects.refs(work).stream()))
                .isNotEmpty()
                .allSatisfy(ref ->
                        assertThat(Right.values())
                                .filteredOn(right -> reader.allows(right, Target.of(ref)))
                                .containsOnly(Right.VIEW, Right.CONSUME));
        assertThat(
                        guard(List.of("view=*", "consume=job*"))
                                .refusal(Needs.stream(Right.CONSUME, "shop/job~old~1~results")))
                .isNotNull();
    }

    @Test
    void theWorkersOwnCredentialsNeedAllAccounts() {
        Needs ambient = applying("Account", "new", "credentials: ambient");
        assertThat(guard(List.of("accounts=n*")).refusal(ambient)).isNotNull();
        assertThat(guard(List.of("accounts=*")).refusal(ambient)).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    CONSUME | connector~inbox~1~parked | view=inbox
                    CONSUME | connector~hook~1~parked  | connectors=hook consume=orders accounts=crm
                    PUBLISH | connector~hook~1~tasks   | connectors=hook consume=orders accounts=crm
                    PUBLISH | connector~inbox~1~tasks  | connectors=inbox publish=stock
                    PUBLISH | connector~inbox~1~seen   | work
                    MANAGE  | connector~inbox~1~tasks  | work
                    PUBLISH | job~old~1~seen           | jobs=old
                    PUBLISH | job~old~1~tasks          | work
                    CONSUME | job~old~1~results        | jobs=old consume=orders
                    PUBLISH | plugin~code~1~chunks     | plugins=code
                    PUBLISH | workers~reports          | work
                    PUBLISH | workers~locks            | work
                    """)
    void anOwnedStreamNeedsRightsOnItsOwner(Right right, String stream, String rights) {
        assertLeast(rights, Needs.stream(right, "shop/" + stream));
    }

    @Test
    void noPatternOfStreamsOrGroupsReachesAnOwnedObject() {
        Guard guard =
                guard(List.of("publish=*", "consume=*", "groups=*", "manage=*", "view=connector*"));
        List<ObjectRef> owned =
                STATE.work().stream().flatMap(work -> OwnedObjects.refs(work).stream()).toList();
        assertThat(owned)
                .isNotEmpty()
                .allSatisfy(ref -> {
                    assertThat(Right.values())
                            .noneMatch(right -> guard.allows(right, Target.of(ref)));
                    assertThat(guard.refusal(Needs.deletion(ref))).isNotNull();
                });
    }

    @Test
    void aWorkerUsesOnlyTheStreamsOfDocumentsAndDeletesOnlyExpiredJobs() {
        Guard worker = guard(List.of("work"));
        assertThat(
                        List.of(
                                Needs.stream(Right.PUBLISH, "shop/stock"),
                                Needs.stream(Right.CONSUME, "shop/orders"),
                                Needs.stream(Right.CONSUME, "shop/plugin~code~1~chunks"),
                                Needs.stream(Right.CONSUME, "shop/workers~locks"),
                                Needs.group(Right.MANAGE, "shop", "job~old~1~input"),
                                Needs.deletion(ObjectRef.parse("Group/shop/job~young~1~input")),
                                Needs.deletion(ObjectRef.parse("Job/shop/old"))))
                .allMatch(needs -> worker.refusal(needs) == null);
        assertThat(
                        List.of(
                                Needs.stream(Right.CONSUME, "shop/stock"),
                                Needs.stream(Right.PUBLISH, "shop/orders"),
                                Needs.stream(Right.VIEW, "shop/dead"),
                                Needs.stream(Right.PUBLISH, "shop/plugin~code~1~versions"),
                                Needs.stream(Right.MANAGE, "shop/plugin~code~1~chunks"),
                                Needs.stream(Right.PUBLISH, "bank/workers~reports"),
                                Needs.stream(Right.PUBLISH, "bank/workers~locks"),
                                Needs.stream(Right.CONSUME, "bank/workers~locks"),
                                Needs.stream(Right.MANAGE, "shop/workers~locks"),
                                Needs.stream(Right.VIEW, "No Name/job~a~1~seen"),
                                Needs.group(Right.GROUPS, "shop", "billing"),
                                Needs.group(Right.MANAGE, "shop", "connector~hook~1~input"),
                                Needs.pausing("shop", "connector~inbox~1~tasks"),
                                Needs.deletion(ObjectRef.parse("Job/shop/young"))))
                .noneMatch(needs -> worker.refusal(needs) == null);
    }

    @Test
    void theNewRightsNeedTheirFeatureLevel() {
        MetadataState older =
                MetadataMachine.apply(
                                MetadataState.genesis(),
                                1,
                                new MetadataCommand.RaiseLevel(null, FeatureLevel.ACCESS, 1))
                        .state();
        for (String right : List.of("connectors=a", "jobs=a", "accounts=a", "plugins=a", "work")) {
            DdlResult parsed =
                    DdlParser.parse(
                            List.of(new SourceFile("a.yaml", role("a", List.of(right)))),
                            NamespaceName.DEFAULT);
            ChangeSet changes = ChangeSet.apply("", parsed.documents(), ChangeSet.Options.NONE);
            assertThat(
                            FeatureLevelGate.isTooNew(
                                    older, MetadataCommand.ApplyChangeSet.of(changes, 2)))
                    .isTrue();
            assertThat(Planner.plan(older, changes).problems())
                    .singleElement()
                    .asString()
                    .contains("level 9");
        }
    }
}
