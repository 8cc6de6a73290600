package io.hadron.control.planted;

import io.hadron.proto.frame.Method;

/** A driver that knows a method of the native protocol. */
public final class FramingDriver {
    public int method() {
        return Method.FETCH.number();
    }
}
