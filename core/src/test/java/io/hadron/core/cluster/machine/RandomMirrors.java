package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

/** The part of {@link RandomCommands} on links and mirrors. */
record RandomMirrors(Random random) {
    private DesiredObject link() {
        return new DesiredObject(
                "l" + random.nextInt(2),
                Labels.NONE,
                new LinkSpec("h" + random.nextInt(2), null, null),
                Origin.NONE);
    }

    DesiredObject mirrored(DesiredObject plain) {
        return switch (plain.spec()) {
            case StreamSpec _ ->
                    new DesiredObject(
                                    plain.name(),
                                    Labels.NONE,
                                    StreamSpec.standard().withMirror(origin(plain.name())),
                                    Origin.NONE)
                            .omitting(OmittedCounts.BOTH);
            case GroupSpec group ->
                    new DesiredObject(
                            plain.name(), Labels.NONE, group.withMirror(true), Origin.NONE);
            default -> link();
        };
    }

    private MirrorSpec origin(QualifiedName name) {
        return random.nextInt(5) == 0
                ? new MirrorSpec.Restored("t" + random.nextInt(2))
                : new MirrorSpec.Linked("l" + random.nextInt(2), name, random.nextBoolean());
    }

    MirrorCommand command(MetadataView state, long timeMs) {
        List<StreamInfo> chosen =
                state.streams().stream()
                        .filter(stream -> random.nextInt(stream.spec().isMirror() ? 2 : 10) == 0)
                        .toList();
        return chosen.isEmpty() || random.nextInt(3) > 0
                ? new MirrorCommand.Report(
                        chosen.stream()
                                .flatMap(stream -> Stream.of(note(stream), note(stream)))
                                .toList(),
                        timeMs)
                : new MirrorCommand.Promote(
                        chosen.stream()
                                .map(stream ->
                                        new MirrorCommand.Promoted(
                                                stream.id(), random.nextInt(2), List.of(7L)))
                                .toList(),
                        random.nextBoolean(),
                        timeMs);
    }

    private MirrorCommand.Note note(StreamInfo stream) {
        long epoch = random.nextInt(5) == 0 ? 0 : stream.copy().epoch();
        int partition = random.nextInt(4);
        return switch (random.nextInt(6)) {
            case 0 -> new MirrorCommand.Lost(stream.id(), epoch, partition, random.nextInt(9));
            case 1 -> new MirrorCommand.Held(stream.id(), epoch, partition, random.nextInt(9));
            case 2 ->
                    new MirrorCommand.Stopped(
                            stream.id(),
                            epoch,
                            partition,
                            1 + random.nextInt(3),
                            new MirrorState.Stop(
                                    List.of(MirrorState.Reason.values()).get(random.nextInt(3)),
                                    "p"));
            case 3 ->
                    new MirrorCommand.Unproven(
                            stream.id(), epoch, partition, 1 + random.nextInt(9));
            default ->
                    new MirrorCommand.Pinned(
                            stream.id(),
                            epoch,
                            new MirrorState.Pin(new UUID(7, 7), 1 + random.nextInt(2)),
                            1 + partition,
                            DataSize.ofMib(1 + random.nextInt(2)));
        };
    }
}
