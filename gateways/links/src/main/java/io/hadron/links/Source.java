package io.hadron.links;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.proto.wire.LinkSourceRequest;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.server.link.LinkHost;
import java.util.List;

/** The other end of one link, for this node. Thread-safe; the methods block. */
interface Source extends AutoCloseable {
    static Source of(LinkHost host, LinkInfo link) {
        return link.spec().isKafka()
                ? new KafkaLinkSource(host, link)
                : new HadronSource(host, link);
    }

    /** Finds the sources of mirrors. A finding that would change or stop a mirror is confirmed. */
    SourceLook look(List<Mirror> mirrors);

    /** As {@link #look}, but with the present leaders. */
    SourceLook lookAfresh(List<Mirror> mirrors);

    /** Answers an operator, who has no credentials for the source. */
    LinkSourceResponse answer(MetadataView view, LinkSourceRequest request);

    @Override
    void close();
}
