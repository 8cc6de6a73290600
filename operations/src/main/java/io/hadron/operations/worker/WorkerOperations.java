package io.hadron.operations.worker;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Lists workers. */
public final class WorkerOperations {
    private WorkerOperations() {}

    /**
     * Lists the workers of a namespace; empty = of all.
     *
     * @param since dead workers are listed for this long
     */
    public static List<WorkerRow> list(Call call, String namespace, Duration since) {
        List<WorkerRow> rows = new ArrayList<>();
        for (ObjectInfo stream : call.admin().get("Stream", namespace, Owned.REPORTS)) {
            String own = stream.ref().namespace();
            Reports.read(call.client(), own, since, call.timeout())
                    .workers()
                    .forEach(worker -> rows.add(WorkerRow.of(own, worker)));
        }
        return rows;
    }
}
