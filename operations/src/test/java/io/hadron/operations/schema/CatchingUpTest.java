package io.hadron.operations.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.admin.MirrorRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class CatchingUpTest {
    private static List<MirrorRow> rows(String state, long end, long sourceEnd) {
        return List.of(
                new MirrorRow(
                        "shop/orders",
                        0,
                        "eu",
                        "shop/orders",
                        state,
                        end,
                        sourceEnd,
                        0,
                        0,
                        "",
                        0,
                        List.of(),
                        List.of()));
    }

    @Test
    void theWaitForABusySourceEndsAtItsFirstKnownEnd() {
        CatchingUp wait = new CatchingUp();
        assertThat(wait.missing(List.of())).isEqualTo("it has no mirrors");
        assertThat(wait.missing(rows("unreachable", 5, -1))).contains("unreachable");
        assertThat(wait.missing(rows("copying", 5, 9))).startsWith("4 records");
        assertThat(wait.missing(rows("copying", 9, 20))).isEmpty();
    }
}
