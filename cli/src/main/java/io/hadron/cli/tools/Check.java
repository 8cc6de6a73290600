package io.hadron.cli.tools;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hadron.operations.Json;

/**
 * The result of one check of the local environment.
 *
 * @param name name of the check
 * @param state result
 * @param found description of the finding
 * @param advice what to do; empty = nothing
 */
record Check(@JsonProperty("check") String name, State state, String found, String advice) {
    /** Result of a check. */
    enum State {
        OK,
        WARN,
        FAIL;

        @Override
        public String toString() {
            return Json.word(this);
        }
    }

    static Check ok(String name, String found) {
        return new Check(name, State.OK, found, "");
    }

    static Check warn(String name, String found, String advice) {
        return new Check(name, State.WARN, found, advice);
    }

    static Check fail(String name, String found, String advice) {
        return new Check(name, State.FAIL, found, advice);
    }
}
