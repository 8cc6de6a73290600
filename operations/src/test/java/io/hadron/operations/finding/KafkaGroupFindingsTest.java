package io.hadron.operations.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.KafkaGroupAdmin;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.operations.finding.Finding.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaGroupFindingsTest {
    @Test
    void anOffsetPastAKnownEndIsFound() {
        assertThat(kinds(10, 10, "")).isEmpty();
        assertThat(kinds(11, 10, "")).containsExactly(Kind.OFFSET_PAST_END);
        assertThat(kinds(11, 0, "node 2 is down")).containsExactly(Kind.CANNOT_CHECK);
    }

    private static List<Kind> kinds(long offset, long end, String problem) {
        var lag = new KafkaGroupInfo.Lag(0, end, 0, 0, problem);
        var position = new KafkaGroupInfo.Position("default/orders", 0, offset, null, lag);
        var group = new KafkaGroupInfo("billing", "none", "Empty", List.of(), List.of(position));
        var listing = new KafkaGroupAdmin.Listing(List.of(group), List.of(), List.of());
        return KafkaGroupFindings.of(listing).stream().map(Finding::kind).toList();
    }
}
