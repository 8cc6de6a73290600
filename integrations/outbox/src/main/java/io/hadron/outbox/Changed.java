package io.hadron.outbox;

/** The table or a stream is not the one that was checked. The connector checks all again. */
final class Changed extends RuntimeException {
    Changed(String message) {
        super(message);
    }
}
