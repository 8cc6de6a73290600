package io.hadron.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.AuditEntry;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.internal.admin.NodeWarnings;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.LocalCall;
import io.hadron.proto.WarningCause;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditTrailTest {
    private static final AuditEntry LOSS =
            new AuditEntry(
                    7, Instant.EPOCH, "forced-recovery", "operator", "shop/orders/0", "fire");

    @Test
    void lossesAreListedWhenTheStreamHasNoLeader() {
        try (LocalCall local = LocalCall.start()) {
            assertThat(new AuditTrail(local, 5, false).since("1h").failure()).isNull();
            Call call = replacing(Call.class, local, "admin", afterDisaster(local.admin()));

            var newest = new AuditTrail(call, 5, false).newest();
            assertThat(newest.json()).containsExactly(AuditRow.of(LOSS));
            assertThat(newest.notes()).singleElement().asString().contains("has no leader");
            assertThat(newest.shortfall()).isNull();

            var since = new AuditTrail(call, 5, false).since("first");
            assertThat(since.json()).containsExactly(AuditRow.of(LOSS));
            assertThat(since.shortfall()).isEqualTo(FailureKind.UNAVAILABLE);
        }
    }

    @Test
    void anOpenClusterSaysHowToStartTheTrail() {
        try (LocalCall local = LocalCall.start()) {
            local.admin().createStream("orders");
            assertThat(new AuditTrail(local, 5, true).withoutCreating().newest().json()).isEmpty();
            assertThat(new AuditTrail(local, 5, true).withoutCreating().since("1h").json())
                    .isEmpty();
            assertThat(new AuditTrail(local, 5, false).newest().notes())
                    .singleElement()
                    .asString()
                    .endsWith("--all");
            assertThat(new AuditTrail(local, 5, true).newest().json().toString())
                    .contains("Stream/default/orders");
        }
    }

    @Test
    void recordsThatWaitOnANodeAreMentioned() {
        try (LocalCall local = LocalCall.start()) {
            assertThat(new AuditTrail(local, 5, false).since("1h").notes()).isEmpty();
            var warning =
                    new NodeWarnings.Warning(WarningCause.AUDIT_UNWRITTEN, "", "reworded", "");
            var nodes = List.of(new NodeWarnings("2", "", List.of(warning)));

            assertThat(new AuditTrail(local, 5, false, () -> nodes).since("1h").notes())
                    .singleElement()
                    .asString()
                    .contains("may be missing: node 2");
        }
    }

    @Test
    void aRowKeepsAllFieldsOfItsRecordAlsoThoseOfANewerNode() throws Exception {
        String time = "'time':'2026-03-01T11:22:33.450Z',";
        String fields =
                "'type':'refusal','caller':'token:ci','address':'a:1','client':'','method':'APPLY','objects':['a','b','c'],'result':'FORBIDDEN','detail':'no','count':2,'summary':true,'order':'apply','person':'ann','trace':[1]}";
        JsonNode stored = Json.parse(("{'node':'2'," + time + fields).replace('\'', '"'));

        assertThat(Json.compact(AuditRow.of(stored)).replace('"', '\''))
                .isEqualTo(
                        "{"
                                + time
                                + "'version':0,'by':'token:ci','action':'refusal','text':'APPLY a and 2 more (2 times)','reason':'FORBIDDEN: no','node':'2',"
                                + fields);
    }

    private static Admin afterDisaster(Admin real) {
        var trouble =
                new ClusterStatus.Trouble(
                        "SPC _hadron/audit/0", "unavailable", "2", 1, List.of("2"), List.of("2"));
        var groups = new ClusterStatus.Groups(3, 1, 1, 1, List.of(trouble));
        var status = new ClusterStatus("c", 1, false, "1", List.of("1"), groups, List.of());
        return replacing(
                Admin.class,
                replacing(Admin.class, real, "status", status),
                "audit",
                List.of(LOSS));
    }

    private static <T> T replacing(Class<T> type, T real, String name, Object answer) {
        InvocationHandler handler =
                (_, method, arguments) ->
                        method.getName().equals(name) ? answer : method.invoke(real, arguments);
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
