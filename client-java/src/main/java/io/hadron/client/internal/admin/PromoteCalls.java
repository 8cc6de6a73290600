package io.hadron.client.internal.admin;

import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.PromoteRequest;
import io.hadron.proto.wire.PromoteResponse;
import io.hadron.proto.wire.PromotedMirror;
import java.util.List;

/** Makes mirrors writable, all or none. The calls block, and may be repeated. */
public final class PromoteCalls {
    /**
     * A mirror that was compared with its source.
     *
     * @param revision 0 = any
     * @param ends by partition, for the audit; -1 = unknown
     */
    public record Checked(long id, long revision, List<Long> ends) {}

    private final BlockingCalls calls;

    public PromoteCalls(Lane lane) {
        this.calls = new BlockingCalls(lane);
    }

    /** Promotes the mirrors of a restore. */
    public void promote(List<Long> streamIds) {
        promote(streamIds.stream().map(id -> new Checked(id, 0, List.of())).toList(), false);
    }

    public void promote(List<Checked> mirrors, boolean acceptLoss) {
        PromoteRequest.Builder request = PromoteRequest.newBuilder().setAcceptLoss(acceptLoss);
        for (Checked mirror : mirrors) {
            request.addStreams(
                    PromotedMirror.newBuilder()
                            .setId(mirror.id())
                            .setRevision(mirror.revision())
                            .addAllEnds(mirror.ends()));
        }
        if (!mirrors.isEmpty()) {
            calls.call(Method.PROMOTE, request.build(), PromoteResponse.parser());
        }
    }
}
