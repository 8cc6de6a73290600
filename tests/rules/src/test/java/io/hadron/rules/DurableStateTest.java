package io.hadron.rules;

import static io.hadron.rules.Project.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.cluster.state.StateKey;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.survival.Cell;
import io.hadron.core.survival.DurableState;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The list of durable state is complete, and the guide shows it. EveryCellTest plays its cells. */
class DurableStateTest {
    private static final Path PAGE = ROOT.resolve("docs/guide/survival.md");
    private static final Pattern TABLE = Pattern.compile("(?m)^\\| state \\|.*\n(\\|.*\n)*");

    /** The constants with which the writers of state keys begin them. */
    private static final Pattern LETTER =
            Pattern.compile("(?:PREFIX|final byte\\[] \\w+)\\s*=\\s*\\{?['\"](\\w)");

    @ParameterizedTest
    @EnumSource
    void noCellIsEmpty(DurableState state) {
        assertThat(Hazard.values()).extracting(state::after).doesNotContainNull();
    }

    @Test
    void everyPlaceOfStateHasARow() throws Exception {
        Set<String> places = new TreeSet<>();
        Stream.of(Kind.values()).forEach(kind -> places.add("document " + kind));
        Stream.of(StateKey.Table.values()).forEach(table -> places.add("table " + table));
        Stream.of(Owned.values()).forEach(part -> places.add("owned " + part));
        keyLetters().forEach(letter -> places.add("key " + letter));
        for (Field field : SystemStreams.class.getDeclaredFields()) {
            field.setAccessible(true);
            if (field.get(null) instanceof QualifiedName stream) {
                places.add("system " + stream.name());
            }
        }
        assertThat(Stream.of(DurableState.values()).flatMap(state -> state.places().stream()))
                .as("the places in DurableState")
                .hasSameElementsAs(places);
    }

    private static List<String> keyLetters() throws IOException {
        List<String> letters = new ArrayList<>();
        for (String module : List.of("control", "server", "gateways/kafka", "gateways/links")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module + "/src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    letters.addAll(keyLetters(file));
                }
            }
        }
        return letters;
    }

    private static List<String> keyLetters(Path file) throws IOException {
        String source = Files.readString(file);
        if (!source.contains("PutState(")) {
            return List.of();
        }
        List<String> letters =
                LETTER.matcher(source).results().map(match -> match.group(1)).toList();
        assertThat(letters)
                .as("%s writes state keys, and needs a constant PREFIX", file)
                .isNotEmpty();
        return letters;
    }

    /** A cell may not be mended by declaring the loss. */
    @Test
    void workflowsIdsAndKeysSurviveEveryDisaster() {
        Set<DurableState> promised =
                EnumSet.range(DurableState.ENDED_INSTANCES, DurableState.SCHEDULES);
        promised.addAll(EnumSet.range(DurableState.TRANSACTIONS, DurableState.DELAYS));
        for (Hazard hazard : List.of(Hazard.BACKUP, Hazard.LINK, Hazard.RECOVERY)) {
            assertThat(DurableState.with(hazard, Fate.KEPT)).containsAll(promised);
        }
        assertThat(DurableState.with(Hazard.BACKUP, Fate.KEPT))
                .contains(DurableState.SOURCES, DurableState.USERS);
    }

    @Test
    void theGuideShowsTheList() throws IOException {
        String table =
                Stream.of(DurableState.values())
                        .map(DurableStateTest::row)
                        .collect(
                                Collectors.joining(
                                        "",
                                        "| state | restore | promotion | forced recovery | retention | compaction | tier |\n|---|---|---|---|---|---|---|\n",
                                        ""));
        if (Boolean.getBoolean("hadron.rewrite")) {
            Files.writeString(
                    PAGE,
                    TABLE.matcher(Files.readString(PAGE))
                            .replaceFirst(Matcher.quoteReplacement(table)));
        }
        assertThat(TABLE.matcher(Files.readString(PAGE)).results().map(MatchResult::group))
                .as("%s is out of date; run this test with -Dhadron.rewrite=true", PAGE)
                .containsExactly(table);
    }

    private static String row(DurableState state) {
        return Stream.of(Hazard.values())
                .map(state::after)
                .map(DurableStateTest::text)
                .collect(Collectors.joining(" | ", "| " + state.title() + " | ", " |\n"));
    }

    private static String text(Cell cell) {
        return cell.fate().name().toLowerCase(Locale.ROOT)
                + (cell.note().isEmpty() ? "" : " (" + cell.note() + ")");
    }
}
