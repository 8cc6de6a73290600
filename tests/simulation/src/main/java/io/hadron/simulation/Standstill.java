package io.hadron.simulation;

import io.hadron.control.log.ReplicaLog;
import io.hadron.simulation.cluster.Cluster;
import java.util.ArrayList;
import java.util.List;

/** Describes a cluster that has not come to rest. */
final class Standstill {
    private Standstill() {}

    static List<String> describe(Cluster cluster) {
        List<String> lines = new ArrayList<>();
        cluster.replicas().forEach(replica -> lines.add("at the end: " + describe(replica)));
        lines.add(cluster.describeController());
        cluster.port().controller().state().nodes().forEach(node -> lines.add("node: " + node));
        for (long group : cluster.port().controller().groups()) {
            lines.add("controller: " + group + " " + cluster.port().controller().group(group));
        }
        return lines;
    }

    private static String describe(Cluster.Replica replica) {
        ReplicaLog log = replica.log();
        return "group %d on node %s in term %d: %d to %d, committed %d, serves %b, gave up %b"
                .formatted(
                        log.group(),
                        replica.node(),
                        log.term(),
                        log.lowMark(),
                        log.endOffset(),
                        log.committedEnd(),
                        log.isServing(),
                        replica.hasGivenUp());
    }
}
