package io.hadron.rules;

import static io.hadron.rules.Project.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hadron's processes use the root locale. Its libraries never ask for the application's locale. */
class LocaleTest {

    /** Hexadecimal digits are the same in every locale, so a format of %x alone may stay. */
    private static final Pattern BY_DEFAULT_LOCALE =
            Pattern.compile(
                    "\\.formatted\\(|(String\\.format|\\.printf)\\(\\s*+(?!Locale\\.|\"[^\"%]*%\\d*[xX]\")"
                            + "|\\.to(Lower|Upper)Case\\(\\)|ofPattern\\(\"[^\"]*\"\\)"
                            + "|SimpleDateFormat|DecimalFormat|Calendar\\.getInstance|Locale\\.[gs]etDefault");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "proto",
                "client-java",
                "integrations/spring-boot-starter",
                "integrations/testkit"
            })
    void librariesNameTheirLocale(String module) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(
                                BY_DEFAULT_LOCALE
                                        .matcher(Files.readString(file))
                                        .results()
                                        .map(found -> found.group()))
                        .as("%s must pass Locale.ROOT", file)
                        .isEmpty();
            }
        }
    }

    @Test
    void theSearchFindsADefaultLocale() {
        assertThat("String.format(\"%d\", port)").containsPattern(BY_DEFAULT_LOCALE);
        assertThat("name.toLowerCase()").containsPattern(BY_DEFAULT_LOCALE);
        assertThat("String.format(\n  Locale.ROOT, \"%d\", port)")
                .doesNotContainPattern(BY_DEFAULT_LOCALE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"server/ServerMain", "cli/HadronCli", "bench/BenchMain"})
    void processesSetTheRootLocale(String main) throws IOException {
        Path module = ROOT.resolve(main.substring(0, main.indexOf('/')));
        assertThat(module.resolve("src/main/java/io/hadron/" + main + ".java"))
                .content()
                .contains("Locale.setDefault(Locale.ROOT)");
    }
}
