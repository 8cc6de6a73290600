package io.hadron.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No product code searches for words that the product writes (ADR 4). The texts of libraries and of
 * the system may be searched. The rule sees phrases of two words or more, and any search in the
 * message or advice of a fault.
 */
class OwnSentencesTest {
    private static final Set<String> READERS_OF_OLD_TEXTS =
            Set.of("UnmarkedNames.java", "OlderNodeTexts.java", "StoredTexts.java");

    /**
     * These search the text of a library, or a format of their own, for words that a message has
     * too.
     */
    private static final List<String> COINCIDENCES =
            List.of(
                    "/UsageFailures.java: expected one of",
                    "/AnswerWriter.java: is too long",
                    "/Database.java: public key",
                    "/SqlFailure.java: no such",
                    "/SqlFailure.java: does not support",
                    "/RabbitFailures.java: no queue",
                    "/Icons.java: symbol id",
                    "/FollowedFiles.java: to be deleted",
                    "/Position.java: from line");

    private static final String LITERAL = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final String SCRIPT_LITERAL = "'[^'\\n]*+'|/(?![*/])(?:[^/\\\\\\n]++|\\\\.)++/";
    private static final String SEARCH =
            "\\.(?:contains|includes|startsWith|endsWith|indexOf|lastIndexOf|split|replace(?:All|First)?|match(?:es|All)?|equals|compile)\\(\\s*+";
    private static final Pattern SOUGHT =
            Pattern.compile(
                    SEARCH
                            + "("
                            + LITERAL
                            + "|"
                            + SCRIPT_LITERAL
                            + "|[A-Z_]{3,}+(?=[,)]))|= (?=/)("
                            + SCRIPT_LITERAL
                            + ")");
    private static final Pattern IN_FAULT =
            Pattern.compile(
                    "(?:fault\\(\\)\\s*\\.message|\\.advice|\\.getAdvice)\\(\\)\\s*"
                            + SEARCH
                            + "(?!\"\\W*\")");
    private static final Pattern WRITTEN = Pattern.compile(LITERAL);
    private static final Pattern PHRASE = Pattern.compile("\\b[A-Za-z][a-z]++(?: [a-z]{2,}+)++");

    @Test
    void noCodeReadsTheSentencesOfTheProduct() throws IOException {
        Map<String, String> sources = new TreeMap<>();
        for (Path module : Project.modules()) {
            Path name = Project.ROOT.relativize(module);
            Path main = module.resolve("src/main");
            if (name.startsWith("tests") || name.startsWith("bench") || !Files.exists(main)) {
                continue;
            }
            try (Stream<Path> files = Files.walk(main)) {
                for (Path file : files.filter(OwnSentencesTest::isChecked).toList()) {
                    sources.put(Project.ROOT.relativize(file).toString(), Files.readString(file));
                }
            }
        }

        assertThat(sources).hasSizeGreaterThan(1_000);
        assertThat(readers(sources))
                .filteredOn(reader -> COINCIDENCES.stream().noneMatch(reader::endsWith))
                .as("carry the fact as a field, such as a FailureCause")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text.endsWith(\n \"has no leader\")",
                "Pattern.compile(\"the group (.+) has\")",
                "String END = \"has no leader\"; text.contains(END)",
                "e.fault().message().contains(\"TLS\")",
                "step.text.includes('no leader')",
                "const NAME = /the group (.+)/;"
            })
    void aPlantedReaderIsFound(String reader) {
        assertThat(
                        readers(
                                Map.of(
                                        "Writer",
                                        "say(\"the group \" + name + \" has no leader\")",
                                        "Reader",
                                        reader)))
                .isNotEmpty();
    }

    @Test
    void theTextOfALibraryMayBeSearched() {
        assertThat(readers(Map.of("Reader", "e.getMessage().contains(\"Connection refused\")")))
                .isEmpty();
    }

    private static boolean isChecked(Path file) {
        String name = file.getFileName().toString();
        return (name.endsWith(".java") || name.endsWith(".js"))
                && !READERS_OF_OLD_TEXTS.contains(name);
    }

    private static List<String> readers(Map<String, String> sources) {
        List<Map.Entry<String, String>> sought = new ArrayList<>();
        List<String> found = new ArrayList<>();
        StringBuilder written = new StringBuilder();
        sources.forEach((file, source) -> {
            Set<String> literals =
                    SOUGHT.matcher(source)
                            .results()
                            .map(search -> literal(search, source))
                            .collect(Collectors.toSet());
            literals.stream()
                    .flatMap(literal -> all(PHRASE, literal))
                    .forEach(phrase -> sought.add(Map.entry(file, phrase)));
            all(WRITTEN, source)
                    .filter(literal -> !literals.contains(literal))
                    .forEach(written::append);
            all(IN_FAULT, source).forEach(search -> found.add(file + ": " + search));
        });
        sought.stream()
                .filter(search -> written.indexOf(search.getValue()) >= 0)
                .forEach(search -> found.add(search.getKey() + ": " + search.getValue()));
        return found;
    }

    /** Returns the argument of a search, or the value of the constant that it names. */
    private static String literal(MatchResult search, String source) {
        String argument = search.group(search.group(1) == null ? 2 : 1);
        if (!Character.isLetter(argument.charAt(0))) {
            return argument;
        }
        return Pattern.compile(" " + argument + " =\\s*(" + LITERAL + ")")
                .matcher(source)
                .results()
                .map(constant -> constant.group(1))
                .findFirst()
                .orElse("");
    }

    private static Stream<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }
}
