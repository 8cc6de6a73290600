package io.hadron.harness.cluster;

import java.io.IOException;

/** A cluster that has not been started yet. */
public interface StartableCluster extends Cluster {
    /** Sets the preparation of every node before its first start. */
    void preparing(Preparation value);

    /** Starts all nodes. The first node creates the cluster, and the others join it. */
    void start() throws IOException, InterruptedException;
}
