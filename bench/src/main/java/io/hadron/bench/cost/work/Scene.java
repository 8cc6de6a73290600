package io.hadron.bench.cost.work;

import io.hadron.bench.compare.Pause;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.StreamMetadata.PartitionMetadata;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stream of one measurement, and its clients. The stream has one partition, with a replica on
 * each node. Clients enter at the leader, so that no request is forwarded by chance.
 */
public final class Scene {
    private final Cluster cluster;
    private final String name;
    private final Deque<AutoCloseable> owned = new ArrayDeque<>();
    private final HadronClient admin;
    private @Nullable PartitionMetadata placed;

    public Scene(Cluster cluster) {
        this.cluster = cluster;
        name = cluster.nextStream();
        admin = new Door(cluster.members().getFirst(), cluster.authority(), null).client();
    }

    /** Creates the objects, and connects the client. */
    public Work open(Unit unit, Protocol protocol, boolean tls) throws Exception {
        create("Stream", "partitions: 1, replicas: " + cluster.members().size());
        if (unit == Unit.STAGE || unit == Unit.TRIGGER) {
            create(
                    "Pipeline",
                    "input: "
                            + name
                            + (unit == Unit.TRIGGER ? ", returns: [only.out]" : "")
                            + ", start: first, stages: [{name: only, outputs: [{name: out}]}]");
        } else if (unit == Unit.ROUND) {
            create(
                    "Pipeline",
                    "input: "
                            + name
                            + ", start: first, stages: [{name: only, uses: [only.out], outputs: [{name: out, optional: true}], repeat: {with: out, max: 1000000}}]");
        } else if (unit == Unit.HANDLED && protocol != Protocol.KAFKA) {
            create("Group", "stream: " + name + ", start: first");
        }
        Door door = Door.of(awaitLeader(), cluster.authority(), tls);
        return switch (protocol) {
            case NATIVE -> new NativeWork(this, door).open(unit);
            case KAFKA -> new KafkaWork(this, door).open(unit);
            case HTTP -> new HttpWork(this, door).open(unit);
        };
    }

    private Cluster.Member awaitLeader() {
        long deadline = System.nanoTime() + Work.PATIENCE.toNanos();
        do {
            PartitionMetadata partition = partition();
            for (Cluster.Member member : cluster.members()) {
                if (partition.address().endsWith(":" + member.port())) {

                    placed = partition;
                    return member;
                }
            }
            Pause.ms(10);
        } while (System.nanoTime() - deadline < 0);
        throw new IllegalStateException("the stream gets no leader: " + partition());
    }

    private void create(String kind, String spec) {
        admin.admin()
                .apply(
                        ChangeSet.of(
                                "cost.yaml",
                                "{kind: %s, metadata: {name: %s}, spec: {%s}}"
                                        .formatted(kind, name, spec)));
    }

    /** Returns true if the partition has begun another term since {@link #open}. */
    public boolean hasMoved() {
        return !partition().equals(placed);
    }

    PartitionMetadata partition() {
        return admin.admin().metadata(List.of(name)).getFirst().partitions().getFirst();
    }

    /** Returns the name of the stream, and of its group or pipeline. */
    String name() {
        return name;
    }

    <T extends AutoCloseable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    /** Closes the clients. The objects stay: a deletion would cause work during the next row. */
    public void close() throws Exception {
        try (admin) {
            while (!owned.isEmpty()) {
                owned.pop().close();
            }
        }
    }
}
