package io.hadron.core.cluster.failure;

import io.hadron.core.machine.Digest;
import io.hadron.core.model.NodeId;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Feeds a judge with random inputs, and makes a digest of its answers. */
final class RandomReports {
    private RandomReports() {}

    static long play(int seed) {
        Random random = new Random(seed);
        int nodes = 2 + seed % 6;
        FailureJudge judge = new FailureJudge(new NodeId(1), FailureJudge.FailureSettings.DEFAULT);
        Digest digest = new Digest();
        long nowMs = 0;
        for (int step = 0; step < 1_500; step++) {
            NodeId one = new NodeId(1 + random.nextInt(nodes));
            NodeId other = new NodeId(1 + random.nextInt(nodes));
            long session = 2L + step / 300;
            boolean failing = (other.value() + step / 100) % 3 == 0;
            JudgeInput.Link link =
                    List.of(JudgeInput.Link.values())
                            .get(failing == (random.nextInt(8) > 0) ? 1 + random.nextInt(2) : 0);
            JudgeInput input =
                    switch (random.nextInt(25)) {
                        case 0 -> members(random, nodes, session);
                        case 1, 2, 3 -> new JudgeInput.Tick();
                        case 4 -> new JudgeInput.Seen(one, other, session - 1, link);
                        default -> new JudgeInput.Seen(one, other, session, link);
                    };
            nowMs += random.nextInt(300);
            digest.add(
                    judge.step(input, nowMs)
                            + " "
                            + judge.outOfReach()
                            + judge.isAlone()
                            + judge.isConnected(one, other));
        }
        return digest.value();
    }

    private static JudgeInput members(Random random, int nodes, long session) {
        return new JudgeInput.Members(
                IntStream.rangeClosed(1, nodes)
                        .filter(_ -> random.nextInt(12) > 0)
                        .mapToObj(id ->
                                new JudgeInput.Member(
                                        new NodeId(id), session, random.nextInt(4) > 0))
                        .toList());
    }
}
