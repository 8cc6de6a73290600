package io.hadron.server.oidc;

/** A failed download. The message has addresses, and is for operators only. */
final class NoKeysException extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MAX_DETAIL = 300;

    private final String summary;

    /**
     * @param summary may be shown to a stranger
     * @param detail may hold text of the other server
     */
    NoKeysException(String summary, String detail) {
        super(
                summary
                        + " ("
                        + detail.substring(0, Math.min(detail.length(), MAX_DETAIL))
                                .replaceAll("[^ -~]", "?")
                        + ")");
        this.summary = summary;
    }

    String summary() {
        return summary;
    }
}
