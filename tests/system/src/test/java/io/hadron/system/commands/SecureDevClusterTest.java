package io.hadron.system.commands;

import static io.hadron.system.commands.SecureDev.expect;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Tag("slow")
class SecureDevClusterTest {
    @Test
    void thePrintedVariablesReachAllNodes(@TempDir Path data) throws Exception {
        try (SecureDev dev = SecureDev.start(data, 2)) {
            expect(0, dev.admin(), "stream create orders --partitions 2 --replicas 2");
            for (String node : dev.url().replace("hadron+tls://", "").split(",")) {
                expect(0, dev.admin(), "pub orders hello --timeout 1m --url hadron+tls://" + node);
                expect(1, dev.stranger(), "get --timeout 1m --url hadron+tls://" + node);
            }
            assertThat(expect(0, dev.admin(), "peek orders -o ndjson").lines()).hasSize(2);
        }
    }
}
