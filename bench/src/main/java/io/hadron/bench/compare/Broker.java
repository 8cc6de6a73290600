package io.hadron.bench.compare;

import java.nio.file.Path;
import java.util.List;

/**
 * A running broker or cluster, with one process per node.
 *
 * @param url URL in the form that the broker's client expects
 * @param data directory that contains the data of all nodes
 */
public record Broker(Side side, List<Child> nodes, String url, Path data) implements AutoCloseable {
    public Broker {
        nodes = List.copyOf(nodes);
    }

    /** Returns this broker as seen through another of its listeners. */
    public Broker at(String otherUrl) {
        return new Broker(side, nodes, otherUrl, data);
    }

    /** Returns the CPU time used by all processes so far, in seconds. */
    public double cpuSeconds() {
        if (side == Side.POSTGRES) {
            return nodes.stream().mapToDouble(node -> ProcessStat.familySeconds(node.pid())).sum();
        }
        return nodes.stream()
                .mapToDouble(
                        node -> ProcessStat.of(node.pid()).map(ProcessStat::cpuSeconds).orElse(0.0))
                .sum();
    }

    /** Returns the resident memory of all processes, in MiB. */
    public double residentMib() {
        return nodes.stream().mapToDouble(node -> ProcessStat.residentMib(node.pid())).sum();
    }

    @Override
    public void close() {
        nodes.forEach(Child::askToEnd);
        nodes.forEach(Child::close);
    }
}
