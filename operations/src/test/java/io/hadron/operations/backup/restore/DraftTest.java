package io.hadron.operations.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.DocumentViews;
import org.junit.jupiter.api.Test;

class DraftTest {
    @Test
    void aSinkNeedsAllThatItsJobNames() {
        Draft sink =
                draft(
                        "Connector",
                        "nightly",
                        """
                        sink: job
                        input: ticks
                        job:
                          run: report
                          account: bank
                          source: stream
                          output: sums
                          config:
                            stream: orders
                        """);

        assertThat(sink.used())
                .extracting(ObjectRef::name)
                .containsExactlyInAnyOrder("ticks", "sums", "orders");
        assertThat(draft("Account", "bank", "rate: 1").serves(sink)).isTrue();
        assertThat(draft("Plugin", "report", "version: 1").serves(sink)).isTrue();
        assertThat(draft("Account", "other", "rate: 1").serves(sink)).isFalse();
    }

    private static Draft draft(String kind, String name, String spec) {
        return new Draft(
                new ObjectRef(kind, "shop", name),
                DocumentViews.of("spec:\n" + spec.indent(2)).named(kind, "shop", name),
                false,
                null,
                Draft.Branch.NONE);
    }
}
