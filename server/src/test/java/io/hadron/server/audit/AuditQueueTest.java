package io.hadron.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Identity;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AuditQueueTest {
    private static final Failure FORBIDDEN = Failures.of(ErrorCode.FORBIDDEN, "no right");

    private long nanos;
    private final List<AuditLine> log = new ArrayList<>();
    private final AuditQueue queue =
            new AuditQueue(() -> Instant.EPOCH.plusNanos(nanos), () -> nanos, log::add);

    private static Caller caller(String token, int port) {
        return new Caller(
                port, "app-" + port, "192.0.2.7:" + port, Identity.token(token, List.of()));
    }

    private void refuse(String token, int port, String stream) {
        queue.record(AuditEvent.refusal(caller(token, port), "FETCH", List.of(stream), FORBIDDEN));
    }

    private void change(String object, String detail) {
        queue.record(
                AuditEvent.change(caller("admin", 1), "APPLY", List.of(object), null)
                        .withDetail(detail));
    }

    private List<AuditLine> take() {
        return queue.take(Integer.MAX_VALUE);
    }

    private List<AuditLine> takeNextMinute() {
        nanos += AuditMerger.WINDOW_NANOS;
        return take();
    }

    private static long count(AuditLine line) {
        return Long.parseLong(line.json().replaceAll(".*\"count\":(\\d+).*", "$1"));
    }

    @Test
    void equalRefusalsGiveOneRecordAMinute() {
        for (int port = 0; port < 100; port++) {
            refuse("ci", port, "orders");
        }
        assertThat(take()).map(AuditQueueTest::count).containsExactly(1L);
        assertThat(takeNextMinute()).map(AuditQueueTest::count).containsExactly(99L);
        refuse("ci", 1, "orders");
        assertThat(take()).isEmpty();
        assertThat(takeNextMinute()).map(AuditQueueTest::count).containsExactly(1L);
        assertThat(takeNextMinute()).isEmpty();
        refuse("ci", 1, "orders");
        assertThat(take()).hasSize(1);
    }

    @Test
    void changesAreNeverMergedAndKeepTheirPlace() {
        change("a", "");
        refuse("ci", 1, "b");
        change("a", "");
        assertThat(take()).map(AuditLine::subject).containsExactly("a", "b", "a");
    }

    @Test
    @Tag("slow")
    void aFloodOfDifferentRefusalsIsCountedInFewBytesAndHidesNobodyElse() {
        queue.expectStream(() -> {});
        List<AuditLine> written = new ArrayList<>();
        for (int minute = 0; minute < 60; minute++) {
            for (int i = 0; i < 1_000; i++) {
                refuse("flood", i, "s-" + minute + "-" + i / 2);
            }
            written.addAll(takeNextMinute());
        }
        refuse("other", 1, "orders");
        assertThat(take()).map(AuditLine::subject).containsExactly("orders");
        written.addAll(takeNextMinute());
        assertThat(written.stream().mapToLong(AuditQueueTest::count).sum()).isEqualTo(60_000);
        assertThat(written.stream().mapToLong(AuditLine::bytes).sum())
                .isLessThan(AuditMerger.BURST_BYTES + 60 * 2 * AuditMerger.FAILURE_BYTES_A_MINUTE);
        assertThat(written.getLast().json()).contains("\"summary\":true", "token:flood");
    }

    @Test
    void aFullQueueLogsRefusalsBeforeChangesAndReportsTheGap() {
        queue.expectStream(() -> {});
        for (int i = 0; i < AuditQueue.MAX_RECORDS; i++) {
            change("s" + i, "");
        }
        assertThat(log).isEmpty();
        refuse("ci", 1, "refused");
        change("last", "");
        assertThat(log).map(AuditLine::subject).containsExactly("refused", "s0");
        assertThat(queue.logged()).isEqualTo(2);
        List<AuditLine> lines = take();
        assertThat(lines).hasSize(AuditQueue.MAX_RECORDS + 1);
        assertThat(lines.getFirst().json()).contains("\"type\":\"gap\"", "\"count\":2");
    }

    @Test
    void theQueueIsBoundedInBytes() {
        queue.expectStream(() -> {});
        for (int i = 0; i < 3_000; i++) {
            change("s", "x".repeat(5_000));
        }
        assertThat(queue.size())
                .isLessThan(AuditQueue.MAX_BYTES / 4_000)
                .isEqualTo(3_000 - log.size());
    }

    @Test
    void withoutAStreamFewRecordsAreHeldAndNoneIsLogged() {
        for (int i = 0; i < 5_000; i++) {
            change("s" + i, "");
        }
        List<AuditLine> lines = take();
        assertThat(count(lines.getFirst())).isGreaterThan(2_000).isEqualTo(5_001L - lines.size());
        assertThat(lines.getLast().subject()).isEqualTo("s4999");
        queue.close();
        assertThat(log).isEmpty();
    }

    @Test
    void aStopLogsAllThatIsNotWritten() {
        queue.expectStream(() -> {});
        refuse("ci", 1, "taken");
        take();
        refuse("ci", 2, "taken");
        change("queued", "");
        queue.close();
        change("late", "");
        assertThat(log).map(AuditLine::subject).containsExactly("taken", "queued", "taken", "late");
    }

    @Test
    void aNameCannotForgeAFieldOrALine() {
        refuse("ci", 1, "a\",\"caller\":\"x\n\\" + (char) 0xd800);
        assertThat(take().getFirst().json())
                .contains("[\"a\\\",\\\"caller\\\":\\\"x\\u000a\\\\?\"]");
    }

    @Test
    void aSecretInPlaceOfANameIsLeftOut() {
        String secret = AccessTokens.draw();
        queue.record(
                AuditEvent.refusal(caller("ci", 1), "GET", List.of("Role/" + secret), FORBIDDEN)
                        .withDetail("no right on " + secret));
        assertThat(take().toString()).contains("Role/(secret)").doesNotContain(secret);
    }

    @Test
    void recordsAreOverdueWhileTheStreamTakesNone() {
        queue.expectStream(() -> {});
        takeNextMinute();
        change("a", "");
        assertThat(queue.overdue()).isZero();
        takeNextMinute();
        change("b", "");
        assertThat(queue.overdue()).isEqualTo(2);
        queue.written();
        assertThat(queue.overdue()).isZero();
    }
}
