package io.hadron.system.survive;

import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("campaign")
class WorkerKillsOnThreeNodesTest extends WorkerKills {
    WorkerKillsOnThreeNodesTest() {
        super(3);
    }
}
