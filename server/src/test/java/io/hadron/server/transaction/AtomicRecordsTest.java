package io.hadron.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Committed;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionBlock;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.TransactionInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.TransactionLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AtomicRecordsTest extends SharedNode {
    @Test
    void aCommitShowsAllRecordsAtTheirReceipts() {
        String wide = stream("partitions: 4");
        String narrow = stream("");
        try (Transaction tx = client.begin()) {
            long told = tx.publish(narrow, event("first")).offset();
            for (int i = 1; i <= 40; i++) {
                tx.publish(wide, Event.record("key" + i, Integer.toString(i)));
            }
            Committed done = tx.commit();
            assertThat(records(narrow)).extracting(Message::offset).containsExactly(told);
            assertThat(done.receipts().getFirst().offset()).isEqualTo(told);
            assertThat(records(wide))
                    .hasSize(40)
                    .allSatisfy(record ->
                            assertThat(done.receipts().get(Integer.parseInt(text(record))))
                                    .isEqualTo(
                                            new Receipt(
                                                    record.stream(),
                                                    record.partition(),
                                                    record.offset(),
                                                    false)));
            assertThat(client.outcomeOf(done.id())).isEqualTo(TransactionOutcome.COMMITTED);
        }
        until(() -> client.admin().transactions().transactions().isEmpty());
    }

    @Test
    void aReaderWaitsAtAnOpenTransactionAndSkipsItsRollback() {
        String stream = stream("");
        try (Reader reader = client.reader(stream).open();
                Transaction tx = client.begin()) {
            tx.publish(stream, event("dropped")).offset();
            publish(stream, "behind");
            until(() ->
                    notices.stream()
                            .anyMatch(notice -> notice.contains("open transaction " + tx.id())));
            assertThat(reader.poll(Duration.ZERO)).isNull();
            tx.rollback();
            assertThat(text(reader.poll(SOON))).isEqualTo("behind");
        }
    }

    @Test
    void aClientThatVanishesRollsBack() {
        String stream = stream("");
        HadronClient other = connect();
        Transaction tx = other.begin(Duration.ofMinutes(15));
        tx.publish(stream, event("dropped")).offset();
        publish(stream, "behind");
        other.close();
        assertThat(values(stream)).containsExactly("behind");
        assertRolledBack(ErrorCode.CANCELLED, tx::commit);
        assertThat(client.outcomeOf(tx.id())).isEqualTo(TransactionOutcome.ROLLED_BACK);
    }

    @Test
    void theTimeLimitEndsAForgottenTransaction() {
        Transaction tx = client.begin(Duration.ofMillis(100));
        until(() ->
                client.admin().transaction(tx.id()).state() == TransactionInfo.Phase.ROLLED_BACK);
        assertRolledBack(ErrorCode.TRANSACTION_EXPIRED, tx::commit);
    }

    @Test
    void anOutcomeIsFinal() {
        String stream = stream("");
        Transaction tx = client.begin();
        tx.publish(stream, event("dropped")).offset();
        try (HadronClient other = connect()) {
            assertThat(other.outcomeOf(tx.id())).isEqualTo(TransactionOutcome.ROLLED_BACK);
        }
        assertRolledBack(ErrorCode.TRANSACTION_ABORTED, tx::commit);
        assertRefused(ErrorCode.UNKNOWN_TRANSACTION, () -> client.outcomeOf("3-ffffffffff"));
        assertRefused(ErrorCode.UNKNOWN_TRANSACTION, () -> client.outcomeOf("99-0"));
        assertRefused(ErrorCode.INVALID_NAME, () -> client.outcomeOf("seven"));
    }

    @Test
    void aRefusedStatementDoomsTheTransactionAndTheClientGoesOn() {
        String stream = stream("maxRecordSize: 1KiB");
        Map<ErrorCode, TransactionBlock> mistakes =
                Map.of(
                        ErrorCode.UNKNOWN_STREAM,
                        tx -> tx.publish("missing", event("")),
                        ErrorCode.RECORD_TOO_LARGE,
                        tx -> tx.publish(stream, event("x".repeat(2_000))),
                        ErrorCode.INVALID_REQUEST,
                        tx -> tx.publish(stream, event("").partition(7)),
                        ErrorCode.TRANSACTION_TOO_LARGE,
                        tx ->
                                IntStream.range(0, TransactionLimits.MESSAGES)
                                        .forEach(_ -> tx.publish(stream, event(""))));
        mistakes.forEach((code, mistake) -> {
            Transaction tx = client.begin();
            tx.publish(stream, event("dropped")).offset();
            assertRefused(code, () -> mistake.run(tx));
            assertRolledBack(code, tx::commit);
        });
        client.inTransaction(tx -> tx.publish(stream, event("kept")));
        assertThat(values(stream)).containsExactly("kept");
    }

    @Test
    void aRequestThatTheBrokerRefusesDoomsTheCommitBehindIt() {
        String stream = stream("");
        Transaction tx = client.begin();
        tx.publish(stream, event("dropped")).offset();
        var _ = tx.publish(TransactionIds.STREAM, event("refused")).offsetAsync();
        assertRolledBack(ErrorCode.INVALID_NAME, tx::commit);
        assertThat(values(stream)).isEmpty();
    }

    @Test
    void anEndedTransactionRefusesFurtherUse() {
        String stream = stream("");
        Transaction committed = client.begin();
        committed.commit();
        assertRefused(ErrorCode.TRANSACTION_ENDED, committed::commit);
        assertRefused(ErrorCode.TRANSACTION_ENDED, committed::rollback);
        assertRefused(ErrorCode.TRANSACTION_ENDED, () -> committed.publish(stream, event("")));
        assertRefused(
                ErrorCode.TRANSACTION_ENDED, () -> client.admin().abortTransaction(committed.id()));
        Transaction closed = client.begin();
        closed.close();
        closed.rollback();
        assertRefused(ErrorCode.TRANSACTION_ENDED, closed::commit);
        assertThat(client.outcomeOf(closed.id())).isEqualTo(TransactionOutcome.ROLLED_BACK);
        assertRefused(ErrorCode.INVALID_REQUEST, () -> client.begin(Duration.ofMinutes(16)));
    }

    @Test
    @Tag("slow")
    void aChannelHasALimitOnOpenTransactions() {
        List<Transaction> open =
                Stream.generate(client::begin).limit(TransactionLimits.OPEN_PER_CHANNEL).toList();
        open.forEach(Transaction::id);
        assertRolledBack(ErrorCode.TOO_MANY_TRANSACTIONS, client.begin()::commit);
        AtomicInteger runs = new AtomicInteger();
        client.inTransaction(_ -> {
            if (runs.incrementAndGet() == 3) {
                open.getFirst().close();
            }
        });
        assertThat(runs).hasValue(3);
    }

    @Test
    void largeRecordsAndManyMegabytesKeepTheirOrder() {
        String stream = stream("maxRecordSize: 20MiB");
        List<Integer> sizes =
                IntStream.range(0, 300).mapToObj(i -> i == 100 ? 18 << 20 : 50_000 + i).toList();
        client.inTransaction(tx ->
                sizes.forEach(size -> tx.publish(stream, Event.record(null, new byte[size]))));
        assertThat(records(stream)).extracting(record -> text(record).length()).isEqualTo(sizes);
    }

    @Test
    void transactionsThatReuseBuffersKeepTheirOwnRecords() {
        String stream = stream("");
        List<String> expected = new ArrayList<>();
        for (int round = 0; round < 4; round++) {
            try (Transaction one = client.begin();
                    Transaction other = client.begin()) {
                for (int i = 0; i < 150; i++) {
                    expected.add((round + "/" + i + " ").repeat(1_000));
                    one.publish(stream, event(expected.getLast()));
                    other.publish(stream, event("dropped".repeat(1_000)));
                }
                one.commit();
            }
        }
        assertThat(values(stream)).isEqualTo(expected);
    }

    @Test
    void idsStayUniqueOverManyLeases() {
        String stream = stream("");
        Set<String> ids = new HashSet<>();
        for (int round = 0; round < 10; round++) {
            List<CompletableFuture<Committed>> commits = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                Transaction tx = client.begin();
                tx.publish(stream, event(""));
                commits.add(tx.commitAsync());
            }
            commits.forEach(commit -> ids.add(commit.join().id()));
        }
        assertThat(ids).hasSize(3_000);
        assertThat(records(stream)).hasSize(3_000);
    }

    @Test
    void aTrimStopsAtAnOpenIntent() {
        String stream = stream("");
        Transaction tx = client.begin();
        publish(stream, "old");
        long offset = tx.publish(stream, event("open")).offset();
        publish(stream, "new");
        assertThat(client.admin().trim(stream, 0, Long.MAX_VALUE)).isEqualTo(offset);
        tx.commit();
        assertThat(values(stream)).containsExactly("open", "new");
    }

    @Test
    @Tag("slow")
    void retentionEndsATransactionBeforeItDeletesItsRecords() {
        String stream = stream("retention: {time: 1s}");
        Transaction tx = client.begin();
        long offset = tx.publish(stream, event("open")).offset();
        until(() -> client.admin().offsets(stream, StartAt.first()).getFirst().lowMark() > offset);
        assertRolledBack(ErrorCode.TRANSACTION_ABORTED, tx::commit);
    }

    @Test
    void aDeletedStreamLetsACommitFinish() {
        String gone = stream("");
        String kept = stream("");
        Transaction tx = client.begin();
        tx.publish(gone, event("")).offset();
        publish(gone, "commits the intent");
        client.admin().delete(List.of(new ObjectRef("Stream", "default", gone)), true);
        tx.publish(kept, event("kept"));
        tx.commit();
        until(() -> client.admin().transaction(tx.id()).state() == TransactionInfo.Phase.COMMITTED);
        assertThat(values(kept)).containsExactly("kept");
    }

    @Test
    void theSystemStreamIsHiddenAndProtected() {
        client.begin().close();
        assertThat(client.admin().get("", "", "").toString()).doesNotContain("_hadron");
        assertThat(client.admin().get("Stream", "_hadron", "")).hasSize(1);
        assertRefused(
                ErrorCode.INVALID_NAME,
                () ->
                        client.admin()
                                .delete(
                                        List.of(new ObjectRef("Stream", "_hadron", "transactions")),
                                        true));
        assertRefused(ErrorCode.INVALID_NAME, () -> publish(TransactionIds.STREAM, "forged"));
        assertRefused(
                ErrorCode.INVALID_NAME, () -> client.admin().trim(TransactionIds.STREAM, 0, -1));
        assertRefused(
                ErrorCode.INVALID_NAME,
                () ->
                        client.admin()
                                .delete(List.of(new ObjectRef("Namespace", "", "_hadron")), true));
        assertRefused(
                ErrorCode.INVALID_DDL,
                () -> apply("Group", "spy, namespace: _hadron", "stream: transactions"));
        assertRefused(
                ErrorCode.INVALID_DDL,
                () ->
                        apply(
                                "Pipeline",
                                "spy",
                                "input: x, stages: [{name: a, outputs: [{name: o, namespace: _hadron, stream: transactions}]}]"));
        assertRefused(
                ErrorCode.INVALID_DDL,
                () -> apply("Stream", "transactions, namespace: _hadron", "partitions: 13"));
    }
}
