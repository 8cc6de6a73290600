package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.MalformedConsumerDataException;
import java.util.List;

/** The constants that entries name by their position in these lists. New ones go to the end. */
public final class EntryEnums {
    static final List<PipelineEntry.Reading> READINGS =
            List.of(
                    PipelineEntry.Reading.READ,
                    PipelineEntry.Reading.UNDECIDED,
                    PipelineEntry.Reading.LOST);

    static final List<PipelineEntry.Order> ORDERS =
            List.of(
                    PipelineEntry.Order.RETRY,
                    PipelineEntry.Order.CANCEL,
                    PipelineEntry.Order.RERUN,
                    PipelineEntry.Order.RETRY_LATEST,
                    PipelineEntry.Order.RERUN_LATEST,
                    PipelineEntry.Order.COMPENSATE,
                    PipelineEntry.Order.REDRIVE);

    static final List<PipelineEntry.Fact> FACTS =
            List.of(
                    PipelineEntry.Fact.LENT,
                    PipelineEntry.Fact.RETURNED,
                    PipelineEntry.Fact.PULLED,
                    PipelineEntry.Fact.REJECTED,
                    PipelineEntry.Fact.INTERRUPTED,
                    PipelineEntry.Fact.MAY_SLEEP,
                    PipelineEntry.Fact.UNUSABLE_RESULT,
                    PipelineEntry.Fact.LATE_RESULT,
                    PipelineEntry.Fact.HARMLESS,
                    PipelineEntry.Fact.AHEAD);

    private EntryEnums() {}

    public static <T> T read(ByteReader in, List<T> constants) {
        int index = in.readInt();
        if (index >= constants.size()) {
            throw new MalformedConsumerDataException(
                    "unknown constant " + index + " in the data of pipelines");
        }
        return constants.get(index);
    }
}
