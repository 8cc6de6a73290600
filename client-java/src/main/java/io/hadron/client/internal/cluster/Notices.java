package io.hadron.client.internal.cluster;

import io.hadron.client.NoticeListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes notices to the application's listener or to the log. Any thread. */
public final class Notices {
    private static final Logger LOG = LoggerFactory.getLogger("io.hadron.client");

    private final NoticeListener listener;

    public Notices(@Nullable NoticeListener listener) {
        this.listener = listener == null ? LOG::warn : listener;
    }

    public void tell(String text) {
        try {
            listener.notice(text);
        } catch (Throwable e) {
            LOG.error("the notice listener failed for the notice: {}", text, e);
        }
    }
}
