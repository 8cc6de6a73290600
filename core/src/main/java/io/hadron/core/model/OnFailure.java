package io.hadron.core.model;

/** The effect of a failed message on the later messages of its key. */
public enum OnFailure {
    /** The later messages wait until the failed one is acked or given up. */
    HOLD("hold"),
    /** The later messages go on. The failed one joins the end of the line when its retry is due. */
    SKIP("skip"),
    /** The failed message becomes a dead letter at once. */
    DEAD_LETTER("deadLetter");

    private final String text;

    OnFailure(String text) {
        this.text = text;
    }

    /** Returns the name used in documents. */
    public String text() {
        return text;
    }
}
