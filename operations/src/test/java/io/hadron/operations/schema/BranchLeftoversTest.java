package io.hadron.operations.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Problem;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.operations.FailureKind;
import io.hadron.operations.LocalCall;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A commit renames the pipeline fulfil. */
@Timeout(120)
class BranchLeftoversTest {
    private static final String OLD = "Pipeline/default/fulfil";

    @AutoClose private final LocalCall call = LocalCall.start();
    private final Admin admin = call.admin();

    private static ChangeSet commit(int revision, String pipeline) {
        String documents =
                """
                {kind: Stream, metadata: {name: carts}}
                ---
                {kind: Pipeline, metadata: {name: %s}, spec: {input: carts, stages: [{name: ship}]}}
                """
                        .formatted(pipeline);
        return ChangeSet.of("shop.yaml", documents).withBranch("main", revision);
    }

    private List<String> pipelines() {
        return admin.get("Pipeline", "default", "").stream()
                .map(info -> info.ref().name())
                .toList();
    }

    @BeforeEach
    void deploy() {
        admin.apply(commit(1, "fulfil"));
    }

    @Test
    void planAndApplyNameTheOldPipeline() {
        var plan = ChangeOperations.plan(call, commit(2, "fulfilment"), LeftoverPolicy.REFUSE);

        assertThat(plan.shortfall()).isEqualTo(FailureKind.CONFLICT);
        assertThat(plan.notes()).singleElement().asString().contains(OLD, "--prune", "--keep");
        assertThatThrownBy(() -> admin.apply(commit(2, "fulfilment"))).hasMessageContaining(OLD);
        assertThat(pipelines()).containsExactly("fulfil");
    }

    @Test
    void pruningNeedsConsentToTheLossAndMayBeRepeated() {
        ChangeSet renamed = commit(2, "fulfilment");
        assertThat(admin.plan(renamed, LeftoverPolicy.PRUNE).problems())
                .map(Problem::code)
                .containsExactly("DATA_LOSS_NOT_ALLOWED");

        admin.apply(renamed.withAllowDataLoss(List.of(OLD)), LeftoverPolicy.PRUNE);
        admin.apply(commit(2, "fulfilment"), LeftoverPolicy.PRUNE);

        assertThat(pipelines()).containsExactly("fulfilment");
        assertThat(admin.get("Group", "default", "billing")).as("of no branch").hasSize(1);
    }

    @Test
    void anotherTeamOnTheSameBranchPrunesNothing() {
        String documents =
                """
                {kind: Namespace, metadata: {name: other}}
                ---
                {kind: Stream, metadata: {name: mails, namespace: other}}
                """;
        ChangeSet other =
                ChangeSet.of("other.yaml", documents)
                        .withBranch("main", 2)
                        .withAllowDataLoss(List.of(OLD, "Stream/default/carts"));

        assertThat(ChangeOperations.plan(call, other, LeftoverPolicy.REFUSE).notes())
                .singleElement()
                .asString()
                .contains(OLD, "a branch of your own")
                .doesNotContain("--prune");
        assertThatThrownBy(() -> admin.apply(other, LeftoverPolicy.PRUNE))
                .hasMessageContaining(OLD);
        assertThat(pipelines()).containsExactly("fulfil");
    }

    @Test
    void whatIsKeptStaysInTheBranch() {
        admin.apply(commit(2, "fulfilment"), LeftoverPolicy.KEEP);

        assertThat(pipelines()).containsExactlyInAnyOrder("fulfil", "fulfilment");
        assertThat(admin.plan(commit(3, "fulfilment")).problems())
                .map(Problem::code)
                .containsExactly("NOT_IN_FILES");
    }

    @Test
    void anOutdatedCommitPrunesNothing() {
        admin.apply(commit(2, "fulfilment"), LeftoverPolicy.KEEP);

        assertThat(admin.plan(commit(1, "fulfil"), LeftoverPolicy.PRUNE).problems())
                .map(Problem::code)
                .containsExactly("STALE_REVISION");
    }
}
