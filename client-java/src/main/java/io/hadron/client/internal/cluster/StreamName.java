package io.hadron.client.internal.cluster;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;

/**
 * Namespace and name of a stream or consumer group. Checks only the form; the server checks the
 * characters.
 */
public record StreamName(String namespace, String name) {
    private static final String DEFAULT_NAMESPACE = "default";

    /** A namespace, a slash and the longest name of a stream. */
    private static final int MAX_LENGTH = 63 + 1 + 249;

    /**
     * Parses {@code namespace/name}, or {@code name} in the namespace {@code default}.
     *
     * @throws HadronException.Invalid if the text has another form
     */
    public static StreamName parse(String text) {
        int slash = text.indexOf('/');
        StreamName parsed =
                slash < 0
                        ? new StreamName(DEFAULT_NAMESPACE, text)
                        : new StreamName(text.substring(0, slash), text.substring(slash + 1));
        if (parsed.namespace.isEmpty()
                || parsed.name.isEmpty()
                || parsed.name.indexOf('/') >= 0
                || text.length() > MAX_LENGTH) {
            throw Failures.of(
                    ErrorCode.INVALID_NAME,
                    "\""
                            + (text.length() > MAX_LENGTH
                                    ? text.substring(0, MAX_LENGTH) + "..."
                                    : text)
                            + "\" is"
                            + " not a name of the form namespace/name");
        }
        return parsed;
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
