package io.hadron.system.survive;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class WorkerKillsOnOneNodeTest extends WorkerKills {
    WorkerKillsOnOneNodeTest() {
        super(1);
    }
}
