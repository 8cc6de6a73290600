package io.hadron.system.durable;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.ClientTools;
import io.hadron.core.survival.Hazard;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A copy may have an event that is younger than its state of the schedule. */
@Tag("slow")
@Timeout(300)
class CopiedScheduleTest {
    @Test
    void aCopiedEventSettlesItsTimeBeyondRetentionAndARestart() {
        try (Scene scene = new Scene(Hazard.BACKUP)) {
            User user = new User(scene, "ticks");
            user.apply("Stream", "$", "mirror: {restore: old}");
            long stream = user.admin().get("Stream", "default", user.name).getFirst().id();
            Instant now = Instant.now();
            ClientTools.of(user.client().admin())
                    .copies()
                    .importer(user.name, stream, 0)
                    .append(
                            List.of(
                                    event(0, "done", now.toString()),
                                    event(1, "due", "trigger-1"),
                                    event(2, "due", now.plus(Duration.ofDays(1)).toString())))
                    .join();
            user.trim();
            scene.node.restart();

            OldSchedules.create(user, "done", "due");
            user.run("schedule resume due");
            until(() ->
                    user.run("describe schedule done").contains("waiting")
                            && user.records("$").findValuesAsText("key").contains("due"));
            assertThat(user.records("$").findValuesAsText("key")).containsExactly("due");
        }
    }

    private static ByteBuffer event(long offset, String schedule, String id) {
        ByteBuffer batch =
                BatchBuilder.single(
                        1,
                        null,
                        null,
                        List.of(
                                header("ce_source", "/schedules/default/" + schedule),
                                header("ce_id", id)));
        BatchView.setBaseOffset(batch, 0, offset);
        return batch;
    }

    private static RecordHeader header(String name, String value) {
        return new RecordHeader(name, value.getBytes(StandardCharsets.UTF_8));
    }
}
