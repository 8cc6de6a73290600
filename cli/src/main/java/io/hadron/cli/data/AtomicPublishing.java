package io.hadron.cli.data;

import io.hadron.cli.output.RowStream;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.Committed;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Receipt;
import io.hadron.client.Transaction;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.time.Duration;

/**
 * Publishes all records of a source in one transaction, and prints their receipts after the commit.
 */
record AtomicPublishing(Session session, String stream, EventSource source, boolean quiet) {
    int run(Duplicates duplicates) {
        long start = System.nanoTime();
        Duration given = session.options().timeout();
        Committed committed;
        try (Transaction transaction =
                session.client().begin(given == null ? Transaction.DEFAULT_TIMEOUT : given)) {
            add(transaction);
            committed = transaction.commit();
        }
        committed.receipts().forEach(duplicates::count);
        int count = committed.receipts().size();
        if (quiet) {
            Publishing.summary(session, stream, count, (System.nanoTime() - start) / 1e9);
        } else {
            try (RowStream rows = session.output().stream(Publishing::line)) {
                for (Receipt receipt : committed.receipts()) {
                    rows.write(Publishing.json(receipt).put("transaction", committed.id()));
                }
            }
        }
        return ExitCode.OK;
    }

    private void add(Transaction transaction) {
        try {
            for (Event event = source.next(); event != null; event = source.next()) {
                transaction.publish(stream, event);
            }
        } catch (OperationFailure badInput) {
            throw new OperationFailure(
                    badInput.kind(),
                    "nothing was published: " + badInput.text(),
                    badInput.advice(),
                    badInput);
        } catch (HadronException.Invalid refused) {
            throw new OperationFailure(
                    FailureKind.of(refused),
                    "nothing was published: "
                            + source.record(source.position())
                            + ": "
                            + refused.fault().message()
                            + " ["
                            + refused.code()
                            + "]",
                    refused.advice(),
                    refused);
        }
    }
}
