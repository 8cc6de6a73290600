package io.hadron.server.api.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.control.share.Team;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.QualifiedName;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.Shop;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.session.RecordingFeed;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckedSchemaChangesTest {
    private static final String GROUP =
            "{kind: Group, metadata: {name: mine}, spec: {stream: orders}}";
    private final List<DesiredObject> documents =
            DdlParser.parse(List.of(new SourceFile("a", GROUP)), new NamespaceName("shop"))
                    .documents();
    private MetadataState state = Shop.STATE;
    private int checks;

    /**
     * Applies the group for a caller that may only create it. Another change follows the first
     * check.
     */
    private MetadataOutcome applyAgainst(String other) throws Exception {
        Guard guard =
                new Guard(
                        RecordingFeed.CALLER,
                        (_, right, _) -> right != Right.MANAGE,
                        () -> state,
                        _ -> Needs.EVERY_CALLER);
        return new CheckedSchemaChanges()
                .send(
                        Team.UNLIMITED,
                        MetadataCommand.ApplyChangeSet.of(
                                ChangeSet.apply("request", documents, ChangeSet.Options.NONE), 3),
                        () -> {
                            long version = state.schemaVersion();
                            Failure refusal =
                                    guard.refusal(Needs.each(documents, Needs.OfDocument::new));
                            if (refusal != null) {
                                throw new RequestFailure(refusal);
                            }
                            state = checks++ == 0 ? Shop.apply(state, other) : state;
                            return version;
                        },
                        command -> {
                            var step = MetadataMachine.apply(state, state.version() + 1, command);
                            state = step.state();
                            return step.outcome();
                        });
    }

    @Test
    void anUnrelatedChangeCausesNoFailureAndARepetitionIsKnown() throws Exception {
        var first =
                (MetadataOutcome.ChangeSetApplied)
                        applyAgainst("{kind: Stream, metadata: {name: other}}");
        assertThat(checks).isEqualTo(2);

        assertThat(applyAgainst(""))
                .isEqualTo(
                        new MetadataOutcome.ChangeSetApplied(
                                first.version(), first.changes(), true));
    }

    @Test
    void anObjectThatAppearsAfterTheCheckIsNotOverwritten() {
        assertThatThrownBy(() -> applyAgainst(GROUP.replace("orders", "orders, deadLetter: dead")))
                .hasMessageContaining("lacks the right manage on Group/shop/mine");

        assertThat(state.group(QualifiedName.of("shop", "mine")).spec().deadLetter()).isNotNull();
    }
}
