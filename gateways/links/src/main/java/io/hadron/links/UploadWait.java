package io.hadron.links;

import io.hadron.control.tier.replica.UploadBacklog;
import io.hadron.core.mirror.CopyInput;
import io.hadron.server.api.link.LinkAccess;

/** Keeps a tiered mirror that catches up from outrunning its uploads. Link thread only. */
final class UploadWait {
    private final UploadBacklog backlog = new UploadBacklog();
    private boolean asking;

    void check(PartitionCopy copy, LinkThread thread) {
        if (asking) {
            return;
        }
        long ageMs = System.currentTimeMillis() - copy.mirror().stream().meta().createdMs();
        var led =
                copy.machine.isFarBehind(ageMs, LinkThread.nowMs())
                        ? LinkAccess.of(copy.host.api()).partition(copy.group)
                        : null;
        boolean waits = copy.machine.waitsForUploads();
        if (led != null) {
            asking = true;
            led.shard()
                    .execute(() -> {
                        String cause = backlog.obstacle(led, waits);
                        thread.execute(() -> {
                            asking = false;
                            copy.step(new CopyInput.Uploads(SourceErrors.cut(cause)));
                        });
                    });
        } else if (waits) {
            copy.step(new CopyInput.Uploads(""));
        }
    }
}
