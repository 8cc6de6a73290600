package io.hadron.server.network;

import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.QuotaNews;
import io.hadron.server.quota.ConnectionQuota;
import io.hadron.server.session.RequestHandler;
import org.jspecify.annotations.Nullable;

/** Sends the news of a session's quota in PING frames. */
final class QuotaPings {
    private QuotaPings() {}

    /** Returns the publish rate for WELCOME. No news precede the end of the event loop's task. */
    static long start(ClientSession session, RequestHandler handler) {
        ConnectionQuota quota = session.quota();
        if (quota == null) {
            return 0;
        }
        quota.onNews(news ->
                session.onLoop(() ->
                        session.send(
                                OutboundFrame.plain(
                                        FrameKind.PING, 0, header(news, handler.trouble())))));
        return quota.publishRate();
    }

    /** Clients that know no quotas show the message as the cause of their wait. */
    private static Failure header(QuotaNews news, @Nullable Failure trouble) {
        String cause =
                news.getPublishCause().isEmpty() ? news.getConsumeCause() : news.getPublishCause();
        Failure.Builder header = Failure.newBuilder();
        if (trouble != null) {
            header = trouble.toBuilder();
        } else if (!cause.isEmpty()) {
            header =
                    Failures.builder(ErrorCode.OVERLOADED, cause)
                            .setAdvice("Raise spec.quota of the caller's role.");
        }
        return header.setQuota(news).build();
    }
}
