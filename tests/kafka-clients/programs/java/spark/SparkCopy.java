import java.util.Map;
import org.apache.spark.sql.SparkSession;

/**
 * Copies a topic with Structured Streaming until the input ends, then counts the topic with a batch
 * query. Arguments: brokers, input, output, folder of the checkpoints.
 */
public final class SparkCopy {
    public static void main(String[] args) throws Exception {
        SparkSession spark =
                SparkSession.builder()
                        .master("local[2]")
                        .config("spark.ui.enabled", false)
                        .config("spark.driver.host", "127.0.0.1")
                        .config("spark.driver.bindAddress", "127.0.0.1")
                        .getOrCreate();
        Map<String, String> input =
                Map.of(
                        "kafka.bootstrap.servers",
                        args[0],
                        "subscribe",
                        args[1],
                        "startingOffsets",
                        "earliest");
        var query =
                spark.readStream()
                        .format("kafka")
                        .options(input)
                        .load()
                        .select("key", "value", "partition")
                        .writeStream()
                        .format("kafka")
                        .option("kafka.bootstrap.servers", args[0])
                        .option("topic", args[2])
                        .option("checkpointLocation", args[3])
                        .start();
        Thread waiting = Thread.ofPlatform().daemon().start(IO::readln);
        while (waiting.isAlive()) {
            query.awaitTermination(200);
        }
        query.stop();
        IO.println("count " + spark.read().format("kafka").options(input).load().count());
        spark.stop();
    }
}
