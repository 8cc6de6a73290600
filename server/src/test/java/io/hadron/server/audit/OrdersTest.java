package io.hadron.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.wire.FieldChange;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrdersTest {
    @ParameterizedTest
    @CsvSource({
        "backup restore, Stream/a/b, create, metadata.labels.hadron/restoring, 1",
        "backup restore, Stream/a/b, change, metadata.labels.hadron/restoring, ''",
        "link mirror, Stream/a/b, create, spec.mirror.link, eu",
        "connector skip, Connector/a/b, change, spec.skip, 0123456789abcdef",
        "apply, Connector/a/b, change, spec.skip, ''",
        "connector reset, Connector/a/b, replace, spec.reset, first@17",
        "apply, Connector/a/b, create, spec.reset, first@17",
        "job submit, Job/a/b, create, spec.run, count",
        "plugin push, Plugin/a/b, change, spec.sha256, 00",
        "apply, Connector/a/b, create, spec.config.key, hadron/restoring: ; spec.mirror"
    })
    void theChangedFieldsNameTheCommandOfAnApply(
            String command, String object, String action, String field, String value) {
        FieldChange change = FieldChange.newBuilder().setField(field).setTo(value).build();
        AuditEvent event =
                AuditEvent.byNode("APPLY", List.of(object))
                        .withOrder(Orders.applied(object, action, List.of(change)))
                        .withDetail("reworded");

        assertThat(Orders.of(event)).isEqualTo(command);
    }
}
