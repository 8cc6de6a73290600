package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The harness announces how long all scenarios will take. */
class LengthsTest {
    @Test
    void everyScenarioThatIsPlayedHasALength() {
        assertThat(Catalog.all())
                .filteredOn(scenario -> scenario.script() != null)
                .allMatch(scenario -> Lengths.of(scenario, true) != null);
    }

    @Test
    void thePageOfTheHarnessTellsTheSum() throws IOException {
        assertThat(Files.readString(Path.of("../../docs/internals/harness.md")))
                .contains(Lengths.total(Catalog.all()));
    }
}
