package io.hadron.server.api.group;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.GroupUnanswered;

/** Consumer groups as wire messages. */
final class GroupWireCodec {
    private GroupWireCodec() {}

    static io.hadron.proto.wire.GroupInfo info(
            GroupInfo group, MetadataView view, GroupPartitionAnswers<GroupPartition> figures) {
        StreamInfo stream = view.stream(group.streamId());
        StreamInfo letters = LetterStreams.target(view, group);
        io.hadron.proto.wire.GroupInfo.Builder info =
                io.hadron.proto.wire.GroupInfo.newBuilder()
                        .setNamespace(group.name().namespace().value())
                        .setName(group.name().name().value())
                        .setStream(
                                stream == null
                                        ? group.spec().stream().value()
                                        : stream.name().name().value())
                        .setId(group.id().value())
                        .setMirror(group.spec().mirror())
                        .setPaused(
                                !figures.answers().isEmpty()
                                        && figures.answers().values().stream()
                                                .allMatch(GroupPartition::getPaused))
                        .addAllPartitions(figures.answers().values())
                        .setDeadLetter(letters == null ? "" : letters.ref().name());
        figures.failures()
                .forEach((index, failure) ->
                        info.addUnanswered(
                                GroupUnanswered.newBuilder().setIndex(index).setFailure(failure)));
        return info.build();
    }
}
