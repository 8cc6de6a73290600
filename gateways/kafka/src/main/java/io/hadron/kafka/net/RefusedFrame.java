package io.hadron.kafka.net;

/**
 * A frame that ends its connection. Unchecked, since it must pass through the library's parsers.
 */
final class RefusedFrame extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedFrame(String cause) {
        super(cause, null, false, false);
    }
}
