package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.proto.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** A local broker for each test, with the streams {@code in}, {@code out} and {@code letters}. */
@Timeout(60)
abstract class LocalTest {
    private final LocalNode node = LocalNode.start();
    final LocalHadron hadron =
            new LocalHadron(node)
                    .applyYaml(
                            """
                            {kind: Stream, metadata: {name: in}}
                            ---
                            {kind: Stream, metadata: {name: out}, spec: {partitions: 3}}
                            ---
                            {kind: Stream, metadata: {name: letters}}
                            """);
    final PipelineAdmin admin = hadron.admin().pipelines();

    @AfterEach
    void close() {
        hadron.close();
        assertThat(node.buffers().usedBytes()).as("buffers in use after the close").isZero();
    }

    /** Applies the pipeline {@code p} on {@code in}. */
    void pipeline(String fields) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: p}, spec: {input: in, " + fields + "}}");
    }

    StageWorker work(String stage, StageHandler handler) {
        return hadron.stage("p", stage).onError((_, _) -> {}).handle(handler);
    }

    /** Publishes a record, and returns the id of its instance. */
    String publish(String key, String value) {
        return "0/" + hadron.publish("in", Event.record(key, value)).offset();
    }

    String state(String id) {
        hadron.settle();
        return admin.instance("p", id).state();
    }

    List<String> values(String stream) {
        return hadron.outputs(stream).stream().map(Message::valueText).toList();
    }

    static StageOutcome.Done output(String value) {
        return StageOutcome.done().output("o", Event.record(null, value));
    }

    static void assertFails(ErrorCode code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        HadronException.class,
                        e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
    }
}
