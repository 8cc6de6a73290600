package io.hadron.gateway.route;

import io.hadron.client.HadronException;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The advice that differs over HTTP, by error code and by cause. */
final class HttpAdvice {
    private static final Map<ErrorCode, String> BY_CODE = new EnumMap<>(ErrorCode.class);

    static {
        advise(
                "Retry. Records that were stored are then stored again, except on an OutTable stream.",
                ErrorCode.CONNECTION_LOST,
                ErrorCode.LEADER_CHANGED);
        advise("Retry; if this lasts, see GET /api/v1/findings.", ErrorCode.TIMEOUT);
        advise(
                "Retry.",
                ErrorCode.SHUTTING_DOWN,
                ErrorCode.UNKNOWN_PARTITION,
                ErrorCode.NOT_LEADER,
                ErrorCode.STALE_TERM,
                ErrorCode.CONTROLLER_UNAVAILABLE,
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                ErrorCode.PARTITIONS_CHANGED,
                ErrorCode.MESSAGE_LOCKED);
        advise("Retry with back-off.", ErrorCode.BACKPRESSURE);
        advise(
                "Set it with the parameter id, or the field id of a line of JSON.",
                ErrorCode.INVALID_ID);
        advise("Create it: PUT /api/v1/streams/NAMESPACE/NAME.", ErrorCode.UNKNOWN_STREAM);
        advise(
                "Create it: POST /api/v1/apply with a document of kind Group.",
                ErrorCode.UNKNOWN_GROUP);
    }

    private record Caused(FailureCause why, String subject, String advice) {
        /** Finds the outermost failure that has a cause. */
        static Caused of(@Nullable Throwable failure) {
            return switch (failure) {
                case null -> new Caused(FailureCause.NONE, "", "");
                case HadronException remote when remote.why() != FailureCause.NONE ->
                        new Caused(remote.why(), "", remote.advice());
                case OperationFailure own when own.why() != FailureCause.NONE ->
                        new Caused(own.why(), own.subject(), own.advice());
                default -> of(failure.getCause());
            };
        }

        String overHttp() {
            return switch (why) {
                case NO_TOKEN -> "Send the header \"Authorization: Bearer TOKEN\".";
                case SELF_REMOVAL -> "Send the request to another node.";
                case STREAM_DIFFERS ->
                        "GET /api/v1/objects/"
                                + subject
                                + "?o=yaml, edit the document, then POST it to /api/v1/apply";
                case NONE,
                        NOT_SIGNED_IN,
                        TLS,
                        DISK_QUOTA,
                        UNKNOWN_ORDER,
                        UNFIT_REVISION,
                        NOTICES_DROPPED,
                        MIRROR_LOSSES,
                        SCHEMA_CHANGED,
                        SEEK_UNFINISHED,
                        TIER_WAIT,
                        TIER_DAMAGED ->
                        advice;
            };
        }
    }

    private HttpAdvice() {}

    private static void advise(String advice, ErrorCode... codes) {
        List.of(codes).forEach(code -> BY_CODE.put(code, advice));
    }

    static FailureCause causeOf(Throwable failure) {
        return Caused.of(failure).why();
    }

    /** Exchanges the advice of a failure. An operation may have put its own words around it. */
    static String byCause(Throwable failure, String text) {
        Caused caused = Caused.of(failure);
        return caused.advice().isEmpty() ? text : text.replace(caused.advice(), caused.overHttp());
    }

    /** Exchanges the default advice of error codes, which notes quote too. */
    static String byCode(String text) {
        String result = text;
        for (Map.Entry<ErrorCode, String> own : BY_CODE.entrySet()) {
            result = result.replace(own.getKey().advice(), own.getValue());
        }
        return result;
    }
}
