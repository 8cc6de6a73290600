package io.hadron.server.api.node;

import io.hadron.proto.wire.StatusRequest;
import io.hadron.proto.wire.StatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The bytes that this node can store before it refuses records. */
record FreeDiskBytes(Path data, long fullBelow) {
    /** Looks only on request: the status must also work while the disk hangs. */
    StatusResponse addTo(StatusResponse status, StatusRequest request) {
        if (!request.getRoom()) {
            return status;
        }
        try {
            long free = Files.getFileStore(data).getUsableSpace();
            return status.toBuilder().setRoomBytes(Math.max(0, free - fullBelow)).build();
        } catch (IOException _) {
            // The absent field stands for an unknown size.
            return status;
        }
    }
}
