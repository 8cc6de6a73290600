package io.hadron.gateway.route;

import java.util.LinkedHashMap;
import java.util.Map;

/** A refusal with its own HTTP status. */
public final class ApiFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;
    private final String advice;
    private final transient Map<String, String> headers = new LinkedHashMap<>();

    public ApiFailure(int status, String code, String message, String advice) {
        super(message);
        this.status = status;
        this.code = code;
        this.advice = advice;
    }

    public static ApiFailure unauthorized(String message, String advice) {
        return new ApiFailure(401, "UNAUTHORIZED", message, advice);
    }

    public static ApiFailure forbidden(String message, String advice) {
        return new ApiFailure(403, "FORBIDDEN", message, advice);
    }

    public static ApiFailure tooLarge(String message, String advice) {
        return new ApiFailure(413, "TOO_LARGE", message, advice);
    }

    public static ApiFailure overloaded(String message, String advice) {
        return new ApiFailure(429, "OVERLOADED", message, advice);
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }

    public String advice() {
        return advice;
    }

    ApiFailure header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    Map<String, String> headers() {
        return headers;
    }
}
