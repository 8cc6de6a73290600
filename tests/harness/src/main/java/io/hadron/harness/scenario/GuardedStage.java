package io.hadron.harness.scenario;

import io.hadron.client.ClientBuilder;
import io.hadron.harness.access.Ports;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.cluster.Preparation;
import io.hadron.harness.workload.WorkloadSpec;
import io.hadron.server.certs.CertificateFolder;

/** A secured cluster under a light load, for the scenarios that try its refusals. */
record GuardedStage(Stage stage, Ports ports) {
    private static final WorkloadSpec LIGHT = WorkloadSpec.USUAL.withRate(20).withoutGroup();

    static GuardedStage start(Trial trial, Preparation preparation) throws Exception {
        Stage stage =
                trial.stage(ClusterOptions.direct(trial.nodes()).secured(), LIGHT, preparation);
        return new GuardedStage(
                stage, new Ports(stage.cluster().secrets().certificates().authority()));
    }

    CertificateFolder certificates() {
        return stage.cluster().secrets().certificates();
    }

    String adminToken() {
        return stage.cluster().secrets().adminToken();
    }

    /** Prepares an admin's client that knows only this node. */
    ClientBuilder admin(Node node) {
        return ports.client(node.port()).token(adminToken());
    }
}
