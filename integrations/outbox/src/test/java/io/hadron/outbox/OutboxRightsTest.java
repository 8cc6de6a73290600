package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A connector whose role is too narrow. */
@Tag("slow")
@Timeout(240)
class OutboxRightsTest extends OutboxFixture {
    OutboxRightsTest() {
        super("postgres");
    }

    @Test
    void aMissingRightEndsItAndAForeignRowDoesNot() throws Exception {
        usualTable();
        sql("INSERT INTO outbox (data, stream) VALUES ('foreign', 'other/events'), ('own', null)");
        for (String half : List.of("publish: [events]", "consume: [events]")) {
            allow(half);
            connect("");
            assertThat(connector.awaitMessage("Ended: ")).contains("publish and consume");
            assertThat(count("true")).isEqualTo(2);
        }
        allow("publish: [events], consume: [events]");
        connect("");
        awaitRows("error IS NULL", 0);
        assertThat(values()).containsExactly("own");
        assertThat(count("error IS NOT NULL")).isOne();
    }
}
