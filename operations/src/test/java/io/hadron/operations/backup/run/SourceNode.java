package io.hadron.operations.backup.run;

import io.hadron.client.HadronClient;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;

/** A node in this process that compacts and trims promptly. */
final class SourceNode extends InProcessNode {
    final HadronClient client = client();

    SourceNode(Path data) {
        super(data, "storage.retentionInterval=100ms");
    }
}
