package io.hadron.operations.schema;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * An object and its state.
 *
 * @param status the state now; without fields for a kind that has none
 */
public record ObjectDetails(@JsonUnwrapped StoredObject object, ObjectStatus status) {}
