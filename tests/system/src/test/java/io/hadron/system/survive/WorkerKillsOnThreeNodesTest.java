package io.hadron.system.survive;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class WorkerKillsOnThreeNodesTest extends WorkerKills {
    WorkerKillsOnThreeNodesTest() {
        super(3);
    }
}
