package io.hadron.links;

import io.hadron.control.session.Reply;
import io.hadron.server.api.link.LinkAccess;
import io.hadron.server.link.LinkHost;

/** Lets one partition of a mirror follow the deletions of its source. Link thread only. */
final class MirrorStart {
    private final LinkHost host;
    private final LinkThread thread;
    private final long group;
    private long wanted;
    private long reached;
    private boolean raising;

    MirrorStart(LinkHost host, LinkThread thread, long group) {
        this.host = host;
        this.thread = thread;
        this.group = group;
    }

    /** Raises the exact start of a dense mirror. The next call repeats a failed one. */
    void follow(long start) {
        wanted = Math.max(wanted, start);
        var led = isBehind() && !raising ? LinkAccess.of(host.api()).partition(group) : null;
        if (led != null) {
            raising = true;
            long asked = wanted;
            Reply<Long> reply =
                    Reply.of(
                            first -> thread.execute(() -> raised(asked, first)),
                            _ -> thread.execute(() -> raising = false));
            led.shard().execute(() -> led.start().raise(asked, reply));
        }
    }

    private void raised(long asked, long first) {
        raising = false;
        reached = first;
        if (wanted > asked) {
            follow(wanted);
        }
    }

    boolean isBehind() {
        return reached < wanted;
    }

    /** Deletes the whole batches below an offset. */
    void trim(long before) {
        var led = LinkAccess.of(host.api()).partition(group);
        if (led != null) {
            led.shard()
                    .execute(() -> {
                        if (led.isServing() && before > led.firstBatchOffset()) {
                            led.trim(before, _ -> {});
                        }
                    });
        }
    }
}
