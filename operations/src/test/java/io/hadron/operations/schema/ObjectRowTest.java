package io.hadron.operations.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.operations.LocalCall;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObjectRowTest {
    @Test
    void aListHasTheRowsOfItsSingleObjects() {
        try (LocalCall call = LocalCall.start()) {
            call.client().applyYaml("{kind: Stream, metadata: {name: x}, spec: {replicas: 1}}");
            call.client().applyYaml("{kind: Stream, metadata: {name: y}, spec: {replicas: 1}}");
            call.client().applyYaml("{kind: Stream, metadata: {name: z, labels: {team: a}}}");
            List<ObjectInfo> objects = ObjectOperations.list(call, "", "");
            assertThat(ObjectRow.all(objects))
                    .isEqualTo(objects.stream().map(ObjectRow::of).toList());
            List<ObjectRow> streams = ObjectRow.all(ObjectOperations.list(call, "Stream", ""));
            assertThat(streams.get(streams.size() - 3).object().spec())
                    .isSameAs(streams.get(streams.size() - 2).object().spec());
        }
    }
}
