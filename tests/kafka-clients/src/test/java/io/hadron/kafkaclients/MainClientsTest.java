package io.hadron.kafkaclients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/**
 * The short form of {@link AllClientsTest}: three libraries work at the same time, over one kill.
 * Each record costs a transaction, so records flow freely only around the kill.
 */
@Tag("slow")
class MainClientsTest {
    private static final int KEYS_IN_OUTAGE = 30;
    private static final Map<String, ClientTrial> TRIALS = new LinkedHashMap<>();
    private static final Map<String, TestAbortedException> MISSING = new HashMap<>();
    private static final List<Scene> SCENES = new ArrayList<>();

    private static Cluster cluster;

    @BeforeAll
    static void killALeaderInMidWork() throws Exception {
        cluster = new Cluster("main-nodes");
        start("java", () -> Client.java(AppInfoParser.getVersion(), Client.CLASSIC));
        start("librdkafka", () -> Client.librdkafka(Client.DEBIAN_PYTHON, Client.CLASSIC));
        start("kafkajs", Client::kafkaJs);
        TRIALS.values().forEach(ClientTrial::awaitWork);
        TRIALS.values().forEach(trial -> trial.feed.resume());
        TRIALS.get("java").awaitWork();
        // Each node leads partitions of each topic.
        TRIALS.get("java").killLeader();
        TRIALS.values().forEach(trial -> trial.feed.restAfter(KEYS_IN_OUTAGE));
    }

    private static void start(String name, Callable<Client> installed) throws Exception {
        try {
            Client client = installed.call();
            SCENES.add(new Scene(cluster, "main-" + name));
            TRIALS.put(name, new ClientTrial(SCENES.getLast(), client));
            TRIALS.get(name).feed.restAfter(Scene.PARTITIONS);
        } catch (TestAbortedException e) {
            MISSING.put(name, e);
        }
    }

    @AfterAll
    static void stopAll() throws Exception {
        try (Cluster _ = cluster) {
            for (Scene scene : SCENES) {
                scene.close();
            }
        }
    }

    @ParameterizedTest(name = "{0}", quoteTextArguments = false)
    @ValueSource(strings = {"java", "librdkafka", "kafkajs"})
    void recordsGroupsAndTransactionsSurviveTheKill(String name) throws Exception {
        if (MISSING.containsKey(name)) {
            throw MISSING.get(name);
        }
        TRIALS.get(name).awaitWork();
        TRIALS.get(name).finish();
    }
}
