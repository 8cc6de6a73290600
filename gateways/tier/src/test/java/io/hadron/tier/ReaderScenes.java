package io.hadron.tier;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs tests side by side, each on its own stream, so that they share the waits for uploads and
 * outages.
 *
 * <p>Any scene's scrape, and the regular sample of a secured node, can bring the oldest unfinished
 * record of every group into the cache. If that record must be unreadable, begin the fault before
 * the group exists, or use {@link OldStream#takeAndMove}.
 */
final class ReaderScenes {
    interface Scene {
        void play(OldStream stream) throws Exception;
    }

    private final TieredCluster cluster;
    private final Map<String, Scene> scenes = new LinkedHashMap<>();
    private final Phaser steps;

    /** The fault begins when all scenes have asked for it, and ends likewise. */
    ReaderScenes(TieredCluster cluster, Runnable fault) {
        this.cluster = cluster;
        steps =
                new Phaser() {
                    @Override
                    protected boolean onAdvance(int phase, int parties) {
                        if (phase == 0 && parties > 0) {
                            fault.run();
                        } else {
                            cluster.bucket.heal();
                        }
                        return parties == 0;
                    }
                };
    }

    ReaderScenes add(String stream, Scene scene) {
        scenes.put(stream, scene);
        steps.register();
        return this;
    }

    void beginFault() {
        steps.arriveAndAwaitAdvance();
    }

    void endFault() {
        steps.arriveAndAwaitAdvance();
    }

    List<DynamicTest> play() {
        List<DynamicTest> tests = new ArrayList<>();
        scenes.forEach((name, scene) -> {
            FutureTask<Void> run =
                    new FutureTask<>(() -> {
                        try (OldStream stream = new OldStream(cluster, name)) {
                            scene.play(stream);
                            return null;
                        } finally {
                            steps.arriveAndDeregister();
                        }
                    });
            Thread.ofVirtual().name(name).start(run);
            tests.add(DynamicTest.dynamicTest(name, run::get));
        });
        return tests;
    }
}
