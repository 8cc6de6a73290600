package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import java.util.List;
import java.util.Optional;

/** The entries of a pipeline that follows a link or is being restored, from feature level 14 on. */
public sealed interface CopyEntry extends PipelineEntry.OfCopies {
    int STAGED = 70;
    int MERGED = 71;
    int TAKEN_OVER = 72;

    ObjectId pipeline();

    /** An item has arrived. It takes effect with the end of its round. */
    record Staged(ObjectId pipeline, CopyItem item) implements CopyEntry {}

    /** Up to this many instances of an ended round replace their earlier states. */
    record Merged(ObjectId pipeline, int most) implements CopyEntry {}

    /**
     * The pipeline begins to run, with the state of the last ended round.
     *
     * @param targets for each unplaced output; empty if its stream does not exist
     */
    record TakenOver(ObjectId pipeline, long atMs, List<Optional<TargetPartition>> targets)
            implements CopyEntry {}

    static void write(ByteWriter out, CopyEntry entry) {
        long id = entry.pipeline().value();
        switch (entry) {
            case Staged(ObjectId _, CopyItem item) -> {
                PipelineLogCodec.numbers(
                        out, STAGED, id, CopyItem.KINDS.indexOf(item.kind()), item.key());
                CopyItem.writeBytes(out, item.bytes());
            }
            case Merged e -> PipelineLogCodec.numbers(out, MERGED, id, e.most());
            case TakenOver e -> {
                PipelineLogCodec.numbers(out, TAKEN_OVER, id, e.atMs());
                ListCodec.write(out, e.targets(), target -> out.writeTarget(target.orElse(null)));
            }
        }
    }

    static CopyEntry read(ByteReader in, int type) {
        ObjectId id = in.readObject();
        return switch (type) {
            case STAGED ->
                    new Staged(
                            id,
                            new CopyItem(
                                    EntryEnums.read(in, CopyItem.KINDS),
                                    in.readNumber(),
                                    CopyItem.readBytes(in)));
            case MERGED -> new Merged(id, in.readInt());
            default ->
                    new TakenOver(
                            id,
                            in.readNumber(),
                            ListCodec.read(in, () -> Optional.ofNullable(in.readTarget())));
        };
    }
}
