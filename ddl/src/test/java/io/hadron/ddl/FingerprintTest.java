package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.DocumentDefaults;
import io.hadron.core.cluster.state.MetadataState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every member of the controller stores the fingerprint of a request, whatever its version. */
class FingerprintTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -1551483851575033937 | Namespace | {quota: {partitions: 1, disk: 1GB}}
                    8900679201091930526 | Stream | {partitions: 2}
                    -6832013842538654176 | Stream | {type: OutTable, replicas: 1, mirror: {link: a}}
                    8087043350594783417 | Group | {stream: a}
                    8087043350594783417 | Group | {stream: a, ordering: none, maxDeliveries: 10}
                    -3972010652005980955 | Pipeline | {input: a, stages: [{name: b, outputs: [{name: c}]}]}
                    -3972010652005980955 | Pipeline | {input: a, ordering: none, start: latest, stages: [{name: b, outputs: [{name: c}], retry: {onUnknown: fail}}]}
                    -1644199210757994418 | Pipeline | {input: a, mirror: true, stages: [{name: b, await: {timeout: 1s}}]}
                    -2588243758659063609 | Schedule | {cron: "@daily", stream: a}
                    -941810067202993308 | Link | {url: a}
                    6843731049207307091 | Role | {allow: [{namespace: a, view: [b]}]}
                    1355575717320612815 | Issuer | {issuer: "https://a", audience: b, roles: [{role: c}]}
                    -5302236670284686157 | Connector | {source: directory, output: a}
                    """)
    void equalsThatOfReleasedVersions(long released, String kind, String spec) {
        var read =
                DdlParserTest.parse(
                        "{kind: " + kind + ", metadata: {name: x}, spec: " + spec + "}");
        var documents = DocumentDefaults.storable(MetadataState.genesis(), read.documents());
        assertThat(ChangeSet.apply("", documents, ChangeSet.Options.NONE).fingerprint())
                .isEqualTo(released);
    }
}
