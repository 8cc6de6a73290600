package io.hadron.control.pipeline;

import io.hadron.core.pipeline.decide.EventRoutingInput;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import org.jspecify.annotations.Nullable;

/** Ends the offers that all partitions have passed, and counts the unclaimed. Shard thread only. */
final class OfferCloser implements InputReader.Receiver {
    private final Siblings siblings;
    private final InputReader reader;
    private @Nullable StrayEventReport unclaimed;

    OfferCloser(Siblings siblings) {
        this.siblings = siblings;
        this.reader = new InputReader(siblings.id, siblings.writer, this);
    }

    void closeBelow(long passed, PipelineView view) {
        long first = view.strays().nextOffer(0);
        if (first < passed && !reader.isBusy()) {
            reader.read(first, passed);
        }
    }

    @Override
    public boolean take(RecordView record, PipelineView view) {
        String type = StrayRecords.offeredType(record, view);
        if (type != null
                && view.waits().awaits(type)
                && view.strays().isUnclaimed(record.offset())) {
            StrayEventReport one =
                    StrayRecords.describe(
                            StrayEventReport.Kind.UNCLAIMED,
                            record,
                            reader.producerId(record.offset()),
                            siblings.wallMs());
            unclaimed = unclaimed == null ? one : unclaimed.then(one);
        }
        return true;
    }

    @Override
    public void covered(long first, long end) {
        if (unclaimed != null) {
            siblings.note(unclaimed);
            unclaimed = null;
        }
        siblings.writer.step(new EventRoutingInput.CloseOffers(siblings.id, end));
    }

    @Override
    public void lost(long first, long end, PipelineView view) {
        long count = view.strays().unclaimedBelow(end);
        if (count > 0) {
            unclaimed =
                    new StrayEventReport(
                            StrayEventReport.Kind.UNCLAIMED,
                            count,
                            "",
                            "",
                            "unknown, because retention has deleted the event",
                            siblings.wallMs());
        }
        covered(first, end);
    }
}
