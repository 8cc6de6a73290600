package io.hadron.server.link;

import java.util.Optional;
import java.util.ServiceLoader;

/** Runs the links of a node. Found by {@link ServiceLoader}. */
public interface LinkService {
    /** Returns at once, and starts no thread before the node leads a mirror. */
    AutoCloseable start(LinkHost host);

    /** Starts the copier, if the class path has one. */
    static Optional<AutoCloseable> startOn(LinkHost host) {
        return ServiceLoader.load(LinkService.class, LinkService.class.getClassLoader())
                .findFirst()
                .map(service -> service.start(host));
    }
}
