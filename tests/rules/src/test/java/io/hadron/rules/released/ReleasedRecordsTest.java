package io.hadron.rules.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows with planted records that {@link InterfaceTest} fails when a record pattern would. */
public class ReleasedRecordsTest {
    public record Released(long first, long last) {}

    /** Keeps the constructor and the accessors, so compiled programs still run. */
    public record Gained(long first, long last, int step) {
        public Gained(long first, long last) {
            this(first, last, 1);
        }
    }

    public record Lost(long first) {}

    public record Reordered(long last, long first) {}

    public record Retyped(long first, int last) {}

    public record WithMethod(long first, long last) {
        public long length() {
            return last - first;
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Gained.class, Lost.class, Reordered.class, Retyped.class})
    void otherComponentsBreakThePromise(Class<?> successor) throws Exception {
        assertThat(brokenBy(successor))
                .singleElement()
                .asString()
                .startsWith("changed: record/")
                .contains("Released = (long first, long last), and is now (");
    }

    @Test
    void aNewMethodKeepsThePromise() throws Exception {
        assertThat(brokenBy(WithMethod.class)).isEmpty();
    }

    /** Compares a record with the released one, as if it were its next version. */
    private static List<String> brokenBy(Class<?> successor) throws Exception {
        String facts = ClientFacts.of(successor).text();
        return Facts.parse(facts.replace(successor.getName(), Released.class.getName()))
                .broken(ClientFacts.of(Released.class));
    }
}
