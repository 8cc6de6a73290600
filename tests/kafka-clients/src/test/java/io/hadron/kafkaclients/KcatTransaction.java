package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** kcat writes its whole input in one transaction, which outlives its coordinator. */
final class KcatTransaction {
    private KcatTransaction() {}

    static void run(Scene scene) throws Exception {
        Client.need("kcat", "kcat", "-V");
        Topic topic = scene.create(scene.name);
        List<String> producer =
                List.of("kcat", "-P", "-E", "-K:", "-m300", "-Xtransaction.timeout.ms=600000");
        Program kcat =
                scene.start(
                        "produce",
                        producer,
                        "-b" + scene.brokers(),
                        "-t" + scene.name,
                        "-Xtransactional.id=" + scene.name);
        Feed feed = scene.own(new Feed(key -> kcat.write(key + ":in one transaction")));
        scene.killLeader(
                topic, scene.transactionCoordinator(scene.awaitOpenTransaction(scene.name)));
        scene.cluster.heal();
        assertThat(topic.poll()).as("records before the commit").isEmpty();
        int count = feed.stop();
        kcat.finish();
        Promise.EXACTLY_ONCE.check(topic.readAll(), count);
    }
}
