package io.hadron.server.audit;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An action of a caller. No field may hold a secret. Long texts and lists are cut.
 *
 * @param objects such as {@code Stream/shop/orders}
 * @param result {@link #OK}, {@link #UNCHANGED}, {@link #UNKNOWN}, or the name of an error code
 * @param order the command behind the request, if the method does not tell it; see {@link Orders}
 */
public record AuditEvent(
        Type type,
        Caller caller,
        String method,
        List<String> objects,
        String result,
        String detail,
        String order) {
    public static final String OK = "OK";

    /** The request succeeded, and found nothing to change. */
    public static final String UNCHANGED = "UNCHANGED";

    /** The request failed, but may have taken effect. */
    public static final String UNKNOWN = "UNKNOWN";

    public static final int MAX_OBJECTS = 100;
    public static final int MAX_DETAIL = 4_000;
    private static final int MAX_NAME = 400;
    private static final Pattern SECRET = Pattern.compile(AccessTokens.PREFIX + "\\p{XDigit}{64}");
    private static final Caller THIS_NODE = new Caller(0, "", "", Identity.NODE);

    public enum Type {
        LOGIN,
        CHANGE,
        READ,
        REFUSAL,
        /** The mode {@code mixed} allowed a request that {@code required} refuses. */
        WOULD_REFUSE,
        /** Records of this node are missing from the stream. */
        GAP;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public AuditEvent {
        // A secret in place of a name makes a request fail. A name that worked must not be hidden.
        boolean failed = !result.equals(OK);
        Stream<String> names =
                objects.stream().map(name -> cut(failed ? hide(name) : name, MAX_NAME));
        if (objects.size() > MAX_OBJECTS) {
            String rest = "and " + (objects.size() - MAX_OBJECTS + 1) + " more";
            names = Stream.concat(names.limit(MAX_OBJECTS - 1), Stream.of(rest));
        }
        objects = names.toList();
        detail = cut(failed ? hide(detail) : detail, MAX_DETAIL);
    }

    public AuditEvent(
            Type type,
            Caller caller,
            String method,
            List<String> objects,
            String result,
            String detail) {
        this(type, caller, method, objects, result, detail, "");
    }

    public static AuditEvent login(Caller caller, String method) {
        return new AuditEvent(Type.LOGIN, caller, method, List.of(), OK, "");
    }

    public static AuditEvent failedLogin(Caller caller, String method, Failure failure) {
        return failed(Type.LOGIN, caller, method, List.of(), failure);
    }

    public static AuditEvent read(Caller caller, String method, List<String> objects) {
        return new AuditEvent(Type.READ, caller, method, objects, OK, "");
    }

    public static AuditEvent refusal(
            Caller caller, String method, List<String> objects, Failure failure) {
        return failed(Type.REFUSAL, caller, method, objects, failure);
    }

    public static AuditEvent wouldRefuse(
            Caller caller, String method, List<String> objects, Failure failure) {
        return failed(Type.WOULD_REFUSE, caller, method, objects, failure);
    }

    /** A change, or a failed attempt. A failure's message is left out: it may quote a document. */
    public static AuditEvent change(
            Caller caller, String method, List<String> objects, @Nullable Failure failure) {
        String result =
                failure == null
                        ? OK
                        : failure.getOutcome() == Outcome.DEFINITE ? code(failure) : UNKNOWN;
        return new AuditEvent(Type.CHANGE, caller, method, objects, result, "");
    }

    /** A change that this node made without a request. */
    public static AuditEvent byNode(String method, List<String> objects) {
        return change(THIS_NODE, method, objects, null);
    }

    static AuditEvent gap(String detail) {
        return new AuditEvent(Type.GAP, THIS_NODE, "", List.of(), UNKNOWN, detail);
    }

    public AuditEvent withDetail(String text) {
        return new AuditEvent(type, caller, method, objects, result, text, order);
    }

    public AuditEvent withOrder(String command) {
        return new AuditEvent(type, caller, method, objects, result, detail, command);
    }

    public AuditEvent about(String object) {
        return new AuditEvent(type, caller, method, List.of(object), result, detail, order);
    }

    /** Returns true if the cluster has changed, or may have. Such events are never merged. */
    boolean hasEffect() {
        return type == Type.CHANGE && (result.equals(OK) || result.equals(UNKNOWN));
    }

    private static AuditEvent failed(
            Type type, Caller caller, String method, List<String> objects, Failure failure) {
        return new AuditEvent(type, caller, method, objects, code(failure), failure.getMessage());
    }

    private static String code(Failure failure) {
        ErrorCode code = ErrorCode.of(failure.getCode());
        return code == null ? Integer.toString(failure.getCode()) : code.name();
    }

    private static String hide(String text) {
        return SECRET.matcher(text).replaceAll("(secret)");
    }

    private static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most - 3) + "...";
    }
}
