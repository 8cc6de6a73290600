package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.sabotage.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the checks of the simulator can fail. */
@Tag("slow")
class PlantedBugsTest {

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void everyPlantedBugIsFound(PlantedBug bug) throws IOException {
        // The recorded seed saves the search, until a change of the simulator moves it.
        Matcher recorded =
                Pattern.compile("`" + bug + "` \\| (\\d+)")
                        .matcher(Files.readString(Path.of("../../docs/reliability/simulator.md")));
        long seed = recorded.find() ? Long.parseLong(recorded.group(1)) : 1;
        if (ResultTable.isSeenIn(bug, Simulation.run(ResultTable.options(bug).withSeed(seed)))) {
            return;
        }
        long found = ResultTable.firstSeed(bug);
        System.out.println("Update simulator.md: | `" + bug + "` | " + found + " |");
        assertThat(found)
                .as("%s must be found within %d seeds", bug, ResultTable.SEEDS_PER_BUG)
                .isPositive();
    }
}
