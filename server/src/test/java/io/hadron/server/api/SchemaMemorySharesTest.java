package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.control.session.Identity;
import io.hadron.control.share.Team;
import io.hadron.proto.ErrorCode;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.SchemaMemory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SchemaMemorySharesTest {
    private static final Team LAB = Team.of(Identity.token("lab", List.of("lab")));
    private static final Team SHOP = Team.of(Identity.token("shop", List.of("shop")));

    private final SchemaMemory memory = new SchemaMemory(256 << 20, Duration.ZERO);

    @Test
    @DisplayName("heap for changes and lists of objects")
    void largePlansTakeTurnsAndSmallOnesPass() throws Exception {
        try (SchemaMemory.Lease second = memory.open(LAB)) {
            try (SchemaMemory.Lease first = memory.open(LAB);
                    SchemaMemory.Lease small = memory.open(SHOP)) {
                first.fitText(4 << 20);
                small.fitText(10_000);
                assertThatThrownBy(() -> second.fitText(4 << 20))
                        .isInstanceOfSatisfying(
                                RequestFailure.class,
                                refusal ->
                                        assertThat(refusal.failure().getCode())
                                                .isEqualTo(ErrorCode.OVERLOADED.number()));
            }
            second.fitText(4 << 20);
        }
    }
}
