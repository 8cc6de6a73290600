package io.hadron.gateway.admin;

import io.hadron.operations.Absent;
import io.hadron.operations.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a parked stage: either outputs or reject.
 *
 * @param outputs the work was done, with these outputs by name
 * @param reject why the work was not done
 */
record ResolveBody(
        @Absent @Nullable Map<String, @Schema("TaskOutput") Object> outputs,
        @Absent @Nullable String reject) {}
