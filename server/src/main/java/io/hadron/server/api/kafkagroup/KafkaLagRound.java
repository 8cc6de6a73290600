package io.hadron.server.api.kafkagroup;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.KafkaLagQuestion;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.proto.wire.KafkaPosition;
import io.hadron.proto.wire.KafkaStreamPositions;
import io.hadron.proto.wire.Position;
import io.hadron.proto.wire.Start;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Collects positions of Kafka's groups, and then has the partitions' leaders fill in their lag. */
final class KafkaLagRound {
    private static final int QUESTIONS_PER_CALL = 5_000;
    private static final long TIER_PATIENCE_MS = 1_000;

    private record Question(KafkaLagQuestion wire, KafkaPosition.Builder position) {}

    private final MetadataView view;
    private final Map<NodeId, List<Question>> byLeader = new TreeMap<>();

    KafkaLagRound(MetadataView view) {
        this.view = view;
    }

    /** Adds the committed positions of a group. */
    KafkaLagRound add(KafkaGroupState.Builder group) {
        for (KafkaStreamPositions.Builder stream : group.getStreamsBuilderList()) {
            for (KafkaPosition.Builder position : stream.getPartitionsBuilderList()) {
                add(
                        stream.getStream(),
                        position,
                        Start.newBuilder()
                                .setPosition(Position.OFFSET)
                                .setValue(position.getOffset())
                                .build());
            }
        }
        return this;
    }

    void add(String name, KafkaPosition.Builder position, Start start) {
        SchemaObject.StreamInfo stream = view.stream(QualifiedName.parse(name));
        ControlGroup partition =
                stream == null
                        ? null
                        : view.controlGroup(
                                ControlGroupKind.SPC, stream.id(), position.getPartition());
        if (partition == null) {
            position.setLag(
                    KafkaGroupNodes.unknownLag("the partition was just created or deleted"));
        } else {
            byLeader.computeIfAbsent(Dormancy.contact(view, partition), _ -> new ArrayList<>())
                    .add(
                            new Question(
                                    KafkaLagQuestion.newBuilder()
                                            .setGroup(partition.id().value())
                                            .setStart(start)
                                            .build(),
                                    position));
        }
    }

    /** Adds the position at which a partition ended before a term. */
    KafkaPosition.Builder addEnd(ControlGroup partition, long term) {
        Question question =
                new Question(
                        KafkaLagQuestion.newBuilder()
                                .setGroup(partition.id().value())
                                .setBeforeTerm(term)
                                .build(),
                        KafkaPosition.newBuilder());
        byLeader.computeIfAbsent(Dormancy.contact(view, partition), _ -> new ArrayList<>())
                .add(question);
        return question.position;
    }

    /** Blocks. A position whose leader does not answer gets a problem in place of its lag. */
    void ask(KafkaGroupNodes nodes, long patienceMs) {
        ask(nodes, patienceMs, (int) Math.min(TIER_PATIENCE_MS, patienceMs / 2));
    }

    void ask(KafkaGroupNodes nodes, long patienceMs, int tierPatienceMs) {
        List<Runnable> waits = new ArrayList<>();
        byLeader.forEach((leader, all) -> {
            for (List<Question> part :
                    all.stream().gather(Gatherers.windowFixed(QUESTIONS_PER_CALL)).toList()) {
                var request =
                        KafkaNodeRequest.newBuilder()
                                .setTierPatienceMs(tierPatienceMs)
                                .addAllLags(part.stream().map(Question::wire).toList());
                var answer = nodes.ask(leader, request.build(), patienceMs);
                waits.add(() -> fill(part, answer.join()));
            }
        });
        waits.forEach(Runnable::run);
    }

    private static void fill(List<Question> questions, KafkaNodeResponse answer) {
        for (int i = 0; i < questions.size(); i++) {
            questions
                    .get(i)
                    .position()
                    .setLag(
                            answer.hasFailure()
                                    ? KafkaGroupNodes.unknownLag(answer.getFailure().getMessage())
                                    : answer.getLags(i));
        }
    }
}
