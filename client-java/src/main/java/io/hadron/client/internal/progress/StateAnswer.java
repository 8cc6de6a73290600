package io.hadron.client.internal.progress;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateSummary;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer to one step of a {@link StateSession}.
 *
 * @param terms by control group, the terms in which the leader has answered
 */
public record StateAnswer(
        @Nullable HadronException failure,
        ByteBuffer data,
        boolean more,
        Map<Long, Long> terms,
        Summary summary) {

    /** The fields of {@code StateSummary} that a backup needs. */
    public record Summary(
            boolean paused,
            long open,
            long unplaced,
            long heapBytes,
            List<String> streams,
            List<String> callees,
            boolean uncopied) {}

    static StateAnswer of(long group, StatePage page) {
        StateSummary summary = page.getSummary();
        return new StateAnswer(
                page.hasFailure() ? Failures.of(page.getFailure()) : null,
                page.getData().asReadOnlyByteBuffer(),
                page.getMore(),
                page.getConsumerLog() == 0
                        ? Map.of(group, page.getTerm())
                        : Map.of(
                                group,
                                page.getTerm(),
                                page.getConsumerLog(),
                                page.getConsumerTerm()),
                new Summary(
                        summary.getPaused(),
                        summary.getOpen(),
                        summary.getUnplaced(),
                        summary.getHeapBytes(),
                        summary.getStreamsList(),
                        summary.getCalleesList(),
                        summary.getUncopied()));
    }

    static StateAnswer failed(HadronException failure) {
        return new StateAnswer(
                failure,
                ByteBuffer.allocate(0),
                false,
                Map.of(),
                new Summary(false, 0, 0, 0, List.of(), List.of(), false));
    }

    /**
     * Returns false if the request has failed as a whole, so that the session may have missed the
     * step.
     */
    public boolean fromLeader() {
        return !terms.isEmpty();
    }
}
