package io.hadron.cli.demo;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.operations.OperationFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;

/**
 * A killed node.
 *
 * @param node node id
 * @param partitions partitions that the node led; empty = all
 * @param controllerLed whether the node led the cluster controller
 * @param atNanos time of the kill, as {@link System#nanoTime}
 */
record Kill(long pid, String node, Set<Integer> partitions, boolean controllerLed, long atNanos) {
    Kill {
        partitions = Set.copyOf(partitions);
    }

    /** Kills the node that leads the most partitions of a stream, like {@code kill -9}. */
    static Kill leaderOf(HadronClient client, String stream) throws InterruptedException {
        Map<String, Set<Integer>> led = new TreeMap<>();
        for (StreamMetadata.PartitionMetadata partition :
                client.admin().metadata(List.of(stream)).get(0).partitions()) {
            led.computeIfAbsent(partition.leader(), node -> new TreeSet<>()).add(partition.index());
        }
        led.remove("");
        Map.Entry<String, Set<Integer>> most =
                led.entrySet().stream()
                        .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                        .orElseThrow(() -> leaderless(stream));
        String victim = most.getKey();
        ClusterStatus status = client.admin().status();
        ClusterStatus.Node node =
                status.nodes().stream()
                        .filter(one -> one.id().equals(victim))
                        .findFirst()
                        .orElseThrow();
        ProcessHandle process =
                ProcessHandle.of(node.pid())
                        .filter(handle -> node.pid() > 0)
                        .orElseThrow(() ->
                                OperationFailure.failed(
                                        "the process of node " + victim + " is unknown",
                                        "hadron node list"));
        long at = System.nanoTime();
        process.destroyForcibly();
        try {
            process.onExit().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return new Kill(
                node.pid(), victim, most.getValue(), status.controllerLeader().equals(victim), at);
    }

    private static OperationFailure leaderless(String stream) {
        return OperationFailure.failed(stream + " has no leader", "hadron cluster status");
    }
}
