package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.FeatureLevel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportedDefaultsTest {
    private static DocumentView document(String kind, String spec) throws YamlException {
        return DocumentView.parse("{kind: " + kind + ", spec: {" + spec + "}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Group     | stream: s, ordering: none, maxDeliveries: 10 | stream: s
                    Group     | ordering: key, maxDeliveries: 3              | ordering: key, maxDeliveries: 3
                    Pipeline  | ordering: none, start: latest                | start: latest
                    Pipeline  | stages: [{retry: {maxAttempts: 2, onUnknown: fail}}, {retry: {onUnknown: park}}] | stages: [{retry: {maxAttempts: 2}}, {retry: {onUnknown: park}}]
                    Connector | sink: webhook, ordering: none                | sink: webhook, ordering: none
                    """)
    void onlyOldExportsLoseTheValuesThatNoAuthorWrote(String kind, String exported, String written)
            throws YamlException {
        DocumentView document = document(kind, exported);

        assertThat(ExportedDefaults.removedFrom(document, FeatureLevel.SAFE_DEFAULTS - 1))
                .isEqualTo(document(kind, written));
        assertThat(ExportedDefaults.removedFrom(document, FeatureLevel.SAFE_DEFAULTS))
                .isEqualTo(document);
    }
}
