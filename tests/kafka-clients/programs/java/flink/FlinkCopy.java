import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/**
 * Copies a topic exactly once. A second sink gets no records, so its transactions are empty.
 * Arguments: brokers, input, output, folder of the checkpoints, and optionally a checkpoint to
 * restore.
 */
public final class FlinkCopy {
    private static volatile boolean freezeWanted;

    public static void main(String[] args) throws Exception {
        Configuration settings = new Configuration();
        for (String address :
                List.of(
                        "rest.address",
                        "rest.bind-address",
                        "jobmanager.rpc.address",
                        "jobmanager.bind-host",
                        "taskmanager.host",
                        "taskmanager.bind-host")) {
            settings.setString(address, "127.0.0.1");
        }
        settings.setString("parallelism.default", "1");
        settings.setString("restart-strategy.type", "none");
        settings.setString("pekko.ask.timeout", "5min");
        settings.setString("security.delegation.tokens.enabled", "false");
        settings.setString("execution.checkpointing.interval", "1s");
        settings.setString("execution.checkpointing.min-pause", "1s");
        settings.setString("execution.checkpointing.dir", Path.of(args[3]).toUri().toString());
        if (args.length > 4) {
            settings.setString("execution.state-recovery.path", args[4]);
        }
        var flink = StreamExecutionEnvironment.createLocalEnvironment(settings);
        var source =
                KafkaSource.<String>builder()
                        .setBootstrapServers(args[0])
                        .setTopics(args[1])
                        .setGroupId(args[1])
                        .setValueOnlyDeserializer(new SimpleStringSchema())
                        .build();
        var values =
                flink.fromSource(source, WatermarkStrategy.noWatermarks(), "input")
                        .transform("freezer", Types.STRING, new Freezer());
        values.sinkTo(sink(args[0], args[2], args[2]));
        values.filter(String::isEmpty).sinkTo(sink(args[0], args[2], args[1] + "-empty"));

        Thread.ofPlatform().daemon().start(() -> freezeWanted = "freeze".equals(IO.readln()));
        flink.execute();
    }

    private static KafkaSink<String> sink(String brokers, String topic, String idPrefix) {
        var records =
                KafkaRecordSerializationSchema.<String>builder()
                        .setTopic(topic)
                        .setKeySerializationSchema(new SimpleStringSchema())
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build();
        return KafkaSink.<String>builder()
                .setBootstrapServers(brokers)
                .setRecordSerializer(records)
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix(idPrefix)
                .build();
    }

    /**
     * Blocks the task between a checkpoint and its commit, after the line "freeze" on standard
     * input. The next process must then commit the transaction of this one.
     */
    private static final class Freezer extends AbstractStreamOperator<String>
            implements OneInputStreamOperator<String, String> {
        private boolean hasRecords;

        @Override
        public void processElement(StreamRecord<String> record) {
            hasRecords = true;
            output.collect(record);
        }

        @Override
        public void snapshotState(StateSnapshotContext context) {
            if (freezeWanted && hasRecords) {
                IO.println("frozen " + context.getCheckpointId());
                getContainingTask()
                        .getMailboxExecutorFactory()
                        .createExecutor(0)
                        .execute(() -> new CountDownLatch(1).await(), "freeze");
            }
            hasRecords = false;
        }
    }
}
