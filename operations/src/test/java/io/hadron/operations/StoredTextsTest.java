package io.hadron.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.InstanceInfo;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.operations.StoredTexts.StepCause;
import io.hadron.operations.backup.format.Coverage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Pins the texts that released versions have stored, beside those that this version stores. */
class StoredTextsTest {
    private static @Nullable StepCause causeOf(String who, String text) {
        return StoredTexts.causeOf(
                new InstanceInfo.Step(Instant.EPOCH, "PARKED", "", 0, Duration.ZERO, who, text));
    }

    private static void assertCause(StepCause cause, String present, String released) {
        assertThat(causeOf("", present)).isEqualTo(cause);
        assertThat(causeOf("", released)).isEqualTo(cause);
        assertThat(causeOf("a worker", released)).isNull();
    }

    @Test
    void reasonsInTimelines() {
        assertCause(
                StepCause.EVENT_NOT_KEPT,
                TimelineNote.EVENT_NOT_KEPT,
                "the event is larger than 1 MiB; it can only be cancelled");
        assertCause(
                StepCause.AWAITED_EVENT_NOT_KEPT,
                TimelineNote.AWAITED_EVENT_NOT_KEPT,
                "the awaited event is larger than 1 MiB");
        assertCause(
                StepCause.WAIT_WITHOUT_KEY,
                TimelineNote.WAIT_WITHOUT_KEY,
                "the instance's event has no key, so no event can end this wait");
        assertThat(causeOf("", TimelineNote.NOT_KEPT)).isNull();
    }

    @Test
    void theMarkOfABadRecordIsTheLastOneInItsError() {
        String advice =
                " To go on without this record, run hadron connector skip a/b --record %s; --dead-letter STREAM keeps a copy.";
        String fault = "a.csv, line 2:\n" + advice.formatted("f".repeat(16));

        assertThat(StoredTexts.badRecord(fault + advice.formatted("0123456789abcdef")))
                .isEqualTo(new StoredTexts.BadRecord(fault, "0123456789abcdef"));
        assertThat(StoredTexts.badRecord("the folder is missing")).isNull();
        assertThat(StoredTexts.badRecord(null)).isNull();
    }

    @Test
    void theLackedPartsHaveNoReasonsSinceThoseChange() {
        String progress = Coverage.ofProgress("shop/orders") + " (no copy (here))";
        var coverage =
                new Coverage(
                        20,
                        0,
                        0,
                        List.of(
                                Coverage.ofNamespace("busy", "no leader"),
                                progress,
                                "users and tokens (see --with-access)"));
        assertThat(coverage.lackedParts())
                .containsExactly("the namespace busy", "the damaged progress of shop/orders");
        assertThat(coverage.shortfalls()).containsExactly("the namespaces busy", progress);
    }

    @Test
    void namespacesThatAPointLacks() {
        assertThat(
                        StoredTexts.namespaces(
                                List.of(
                                        "the namespace old (no leader)",
                                        Coverage.ofNamespace("new", "no leader"),
                                        "offsets in the namespace other")))
                .containsExactly("old", "new");
    }
}
