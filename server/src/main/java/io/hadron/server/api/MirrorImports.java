package io.hadron.server.api;

import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.MirrorSpec;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.ImportRequest;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;

/**
 * Checks copied batches on the calling thread, and passes them to the mirror's shard. Thread-safe.
 */
public final class MirrorImports {
    private final PartitionLookup lookup;
    private final ProducerBatchChecks checks;

    MirrorImports(PartitionLookup lookup, ProducerBatchChecks checks) {
        this.lookup = lookup;
        this.checks = checks;
    }

    /** Imports for a link of this node. Takes over one reference of the batches. */
    public void append(ImportRequest request, Payload batches, Reply<ImportResponse> reply) {
        try {
            append(request, Input.of(request, batches), true, reply);
        } catch (RequestFailure e) {
            batches.release();
            reply.fail(e.failure());
        }
    }

    /** Takes the input over, unless it throws. */
    void append(ImportRequest request, Input<?> input, boolean byLink, Reply<ImportResponse> reply)
            throws RequestFailure {
        StreamController partition = lookup.partition(request.getGroup());
        Payload batches = input.payload();
        if (batches.size() > 0) {
            // The check unpacks every batch on an event loop, so only a restore may cause it.
            if (!byLink && !(partition.spec().mirror() instanceof MirrorSpec.Restored)) {
                throw new RequestFailure(
                        ErrorCode.IMPORT_REFUSED,
                        partition.place().name() + " is not being restored, or was promoted");
            }
            checks.checkCopied(batches.bytes());
        }
        partition
                .shard()
                .execute(() ->
                        partition
                                .imports()
                                .append(request, batches, byLink, input::release, reply));
    }
}
