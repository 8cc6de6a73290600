package io.hadron.rules;

import static io.hadron.rules.Project.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the files that repeat the project's version outside Maven's modules. */
class VersionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    packaging/bom/pom.xml                     | hadron-bom</artifactId>\\s+<version>
                    examples/spring/pom.xml                   | hadron-bom</artifactId>\\s+<version>
                    bench/connect-peer/pom.xml                | -peer</artifactId>\\s+<version>
                    bench/dbos-peer/pom.xml                   | -peer</artifactId>\\s+<version>
                    bench/kafka-peer/pom.xml                  | -peer</artifactId>\\s+<version>
                    bench/nats-peer/pom.xml                   | -peer</artifactId>\\s+<version>
                    bench/rabbitmq-peer/pom.xml               | -peer</artifactId>\\s+<version>
                    integrations/python/pyproject.toml        | \\nversion = "
                    integrations/typescript/package.json      | "version": "
                    deploy/helm/hadron/Chart.yaml             | \\n\\w*[vV]ersion: "?
                    deploy/kubernetes/hadron.yaml             | hadron/hadron:
                    docs/guide/compatibility.md               | version is\\s
                    docs/guide/install.md                     | hadron(?:/hadron:)?[-_]?(?:client-)?
                    docs/guide/kubernetes.md                  | hadron[-:]
                    docs/guide/python.md                      | hadron_client-
                    docs/guide/spring.md                      | -starter:
                    docs/guide/testing.md                     | -testkit:
                    docs/guide/typescript.md                  | hadron-client-
                    docs/guide/java.md                        | hadron-client-java:
                    docs/tutorials/first-workflow.md          | hadron(?:_client)?-
                    """)
    void theFileHasTheVersionOfTheProject(String file, String before) throws IOException {
        var versions = Pattern.compile(before + "(\\d+\\.\\d+\\.\\d+)").matcher(read(file));
        assertThat(versions.results().map(found -> found.group(1))).containsOnly(version());
    }

    @Test
    void thisVersionHasItsFeatureLevelAndItsChanges() throws IOException {
        String minor = version().substring(0, version().lastIndexOf('.'));
        assertThat(read("docs/guide/compatibility.md"))
                .contains("\n| " + minor + " | " + FeatureLevel.NEWEST + " |");
        assertThat(read("CHANGELOG.md")).contains("\n## " + minor);
    }

    private static String version() throws IOException {
        return read("pom.xml").split("</?version>", 3)[1].replace("-SNAPSHOT", "");
    }

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }
}
