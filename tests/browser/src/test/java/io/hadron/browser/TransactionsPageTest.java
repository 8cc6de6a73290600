package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Transaction;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TransactionsPageTest extends ActionPageTest {

    @Test
    void showsTheCauseOfWaitingAndAborts() {
        node().apply(
                        """
                        {kind: Namespace, metadata: {name: aborted}}
                        ---
                        {kind: Stream, metadata: {namespace: aborted, name: ledger}}
                        """);
        try (Transaction transaction = node().client().begin(Duration.ofMinutes(10))) {
            var _ = transaction.publish("aborted/ledger", Event.record("key", "value"));
            open("/transactions?q=aborted/ledger");
            assertThat(rowsOf("Transactions")).containsText("its client");
            rowsOf("Transactions").click();
            action("Abort").click();
            confirmByTyping(transaction.id());

            assertThat(page.locator(".drawer")).containsText("Rolled back");
            assertThat(rowsOf("Transactions")).hasCount(0);
            assertThrows(HadronException.class, transaction::commit);
        }
    }
}
