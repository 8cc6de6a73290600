package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.state.MetadataState;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.TaskReportKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class AuditSubjectTest {
    @ParameterizedTest
    @CsvFileSource(resources = "audit.txt", delimiter = '|', quoteCharacter = '`')
    void aRowNamesItsObjectsAndArgumentsButNoSecret(String name, String request, String entry)
            throws Exception {
        Operation<?> row = NeedsTest.operation(name);
        AuditSubject subject = NeedsTest.read(row, request).subject();

        assertThat((row.audited() + " " + subject.objects() + " " + subject.detail()).strip())
                .isEqualTo(entry);
    }

    @ParameterizedTest
    @CsvSource({
        "ORDER_CANCEL, cancel",
        "ORDER_REDRIVE, redrive",
        "ORDER_COMPENSATE, cancel",
        "ORDER_RETRY_LATEST, retry --latest",
        "ORDER_RERUN_LATEST, rerun --latest"
    })
    void anOrderIsNamedAsItsCommand(PipelineOrder order, String command) {
        var request = PipelineOrderRequest.newBuilder().setOrder(order).setOffset(7).build();
        assertThat(AdminAudit.order(request, MetadataState.genesis()))
                .startsWith(command + ", ")
                .endsWith(", offset 7");
    }

    @Test
    void anAbandonIsToldFromACancel() {
        var request =
                PipelineOrderRequest.newBuilder()
                        .setOrder(PipelineOrder.ORDER_CANCEL)
                        .setAbandon(true)
                        .build();
        assertThat(AdminAudit.order(request, MetadataState.genesis()))
                .startsWith("cancel --abandon, ");
    }

    @ParameterizedTest
    @CsvSource({
        "NODE_MODE, mode: \"draining\", node drain",
        "PIPELINE_ORDER, order: ORDER_REDRIVE, dlq redrive",
        "TRIM, group: $dead, dlq purge",
        "TRIM, group: $orders, ''"
    })
    void aRowThatServesSeveralCommandsNamesOne(String name, String request, String order)
            throws Exception {
        String text = request.replace("$dead", "" + Shop.partition("dead", 0));

        assertThat(NeedsTest.read(NeedsTest.operation(name), text).subject().order())
                .isEqualTo(order);
    }

    @Test
    void aResolutionNamesItsTaskAndVerdictButNoContents() {
        var request =
                PipelineOrderRequest.newBuilder()
                        .setOrder(PipelineOrder.ORDER_RESOLVE)
                        .setOffset(7)
                        .setStage("pick")
                        .setIndex(2);
        request.getResultBuilder().setKind(TaskReportKind.TASK_REJECT).setReason("secret");
        assertThat(AdminAudit.order(request.build(), MetadataState.genesis()))
                .containsSubsequence("resolve", "pick", "--index 2 --reject", "offset 7")
                .doesNotContain("secret");
    }
}
