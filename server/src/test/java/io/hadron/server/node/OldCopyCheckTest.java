package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerListener;
import io.hadron.core.model.NodeId;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.network.NodePorts;
import io.hadron.storage.StoreIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class OldCopyCheckTest implements ControllerListener {
    @TempDir Path data;

    @Test
    void aNodeThatRanAloneSaysThatItJoinsNothing() {
        assertThat(warnings("127.0.0.1:1", new NodeId(1)))
                .singleElement()
                .asString()
                .contains(
                        "cluster.join (127.0.0.1:1) has no effect",
                        data.toString(),
                        "move that directory away");
        assertThat(warnings("", new NodeId(1))).isEmpty();
        assertThat(warnings("127.0.0.1:1")).as("a new node").isEmpty();
    }

    private List<String> warnings(String join, NodeId... members) {
        String config =
                "{node: {data: '%s'}, cluster: {secret: long-enough, join: '%s'}}"
                        .formatted(data, join);
        Logger logger = (Logger) LoggerFactory.getLogger(OldCopyCheck.class);
        Level before = logger.getLevel();
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
        try {
            StoreIdentity store = new StoreIdentity(new UUID(1, 1), 1, new UUID(2, 1), 1);
            var settings = ConfigLoader.parse("test", config);
            new OldCopyCheck(settings, new NodePorts(settings), store, this, true)
                    .onOpened(StartedNodes.of(List.of(members)));
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(before);
        }
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Override
    public void onOpened(MetadataView state) {}

    @Override
    public void onEvents(MetadataView state, List<MetadataEvent> events) {}
}
