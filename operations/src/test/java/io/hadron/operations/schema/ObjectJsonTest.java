package io.hadron.operations.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.operations.LocalCall;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObjectJsonTest {
    @Test
    void aListHasTheRowsOfItsSingleObjects() {
        try (LocalCall call = LocalCall.start()) {
            call.client().applyYaml("{kind: Stream, metadata: {name: z, labels: {team: a}}}");
            List<ObjectInfo> objects = ObjectOperations.list(call, "", "");
            assertThat(ObjectJson.all(objects).toList())
                    .isEqualTo(objects.stream().map(ObjectJson::of).toList());
            List<ObjectNode> streams =
                    ObjectJson.all(ObjectOperations.list(call, "Stream", "")).toList();
            assertThat(streams.get(0).get("spec")).isSameAs(streams.get(1).get("spec"));
        }
    }
}
