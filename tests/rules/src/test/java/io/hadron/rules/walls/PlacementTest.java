package io.hadron.rules.walls;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.rules.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One module starts nodes, and each test lives with its code. */
class PlacementTest {
    private static final Path LAUNCH = Path.of("packaging/launch");
    private static final Path RULES = Path.of("tests/rules");
    private static final Path FIXTURE =
            Path.of("server/src/test/java/io/hadron/server/fixture/InProcessNode.java");
    private static final Map<Path, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        for (Path source : Project.sources()) {
            SOURCES.put(Project.ROOT.relativize(source), Files.readString(source));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\.ServerMain[\";]", "\\),\\s*\"server\"[,)]", "startsWith\\(\"ready"})
    void onlyTheLaunchModuleStartsNodes(String code) {
        assertThat(containing(code))
                .as("start nodes with NodeCommand")
                .isNotEmpty()
                .allMatch(source -> source.startsWith(LAUNCH));
    }

    @Test
    void oneFixtureStartsNodesInTheProcessOfATest() {
        // This also finds method references and static imports.
        assertThat(anywhere("\\bHadronNode\\s*(\\.|::)\\s*(start\\b|\\*)"))
                .filteredOn(source -> !source.startsWith("server/src/main"))
                .as("start nodes with InProcessNode or InProcessCluster")
                .containsExactly(FIXTURE);
    }

    @Test
    void testsWithNodeProcessesLiveUnderTests() {
        assertThat(containing("\\bNodeCommand\\.|DemoNode\\.start|new DevCluster"))
                .filteredOn(source -> source.toString().contains("/src/test/"))
                .isNotEmpty()
                .allMatch(source -> source.startsWith("tests") || source.startsWith(LAUNCH));
    }

    @Test
    void eachRootPackageWithItsTestsIsInOneModule() {
        Pattern place = Pattern.compile("(.*)/src/\\w+/java/io/hadron/(\\w+)/.*");
        Map<String, Set<String>> modules = new TreeMap<>();
        for (Path source : outsideRules(SOURCES.keySet())) {
            Matcher found = place.matcher(source.toString());
            if (found.matches()) {
                modules.computeIfAbsent(found.group(2), _ -> new TreeSet<>()).add(found.group(1));
            }
        }
        assertThat(modules)
                .containsKey("control")
                .allSatisfy((_, homes) -> assertThat(homes).hasSize(1));
    }

    /** The rules quote forbidden text, and plant classes in the packages of other modules. */
    private static List<Path> outsideRules(Collection<Path> sources) {
        return sources.stream().filter(source -> !source.startsWith(RULES)).toList();
    }

    private static List<Path> containing(String code) {
        return outsideRules(anywhere(code));
    }

    private static List<Path> anywhere(String code) {
        Predicate<String> found = Pattern.compile(code).asPredicate();
        return SOURCES.keySet().stream().filter(source -> found.test(SOURCES.get(source))).toList();
    }
}
