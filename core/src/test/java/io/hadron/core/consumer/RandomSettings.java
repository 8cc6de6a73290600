package io.hadron.core.consumer;

import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import java.time.Duration;
import java.util.Random;

/** Settings of a group as a {@link ConsumerWorld} draws them. */
final class RandomSettings {

    private RandomSettings() {}

    static GroupSettings next(Random random) {
        boolean letters = random.nextInt(3) > 0;
        return new GroupSettings(
                random.nextInt(4) == 0 ? 1 : 2 + random.nextInt(20),
                1 + random.nextInt(4),
                new Backoff(
                        Duration.ofMillis(random.nextInt(50)),
                        Duration.ofMillis(50 + random.nextInt(200))),
                letters ? new TargetPartition(new ObjectId(90), 0) : null,
                random.nextBoolean() ? 0 : 100 + random.nextInt(400),
                4 + random.nextInt(30));
    }
}
