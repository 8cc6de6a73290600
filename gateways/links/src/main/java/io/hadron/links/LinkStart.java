package io.hadron.links;

import io.hadron.server.api.link.LinkAccess;
import io.hadron.server.link.LinkHost;
import io.hadron.server.link.LinkService;

/** Plugs the copier into a node. */
public final class LinkStart implements LinkService {
    @Override
    public AutoCloseable start(LinkHost host) {
        NodeLinks links = new NodeLinks(host);
        LinkAccess.of(host.api()).attach(new LinkAnswers(host, links));
        host.metrics().mirrors(links::sample);
        host.watch().onChange(links::metadataChanged);
        links.metadataChanged();
        return links;
    }
}
