package io.hadron.operations.schema;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.NamespaceFields;
import io.hadron.ddl.DocumentView;
import io.hadron.operations.Absent;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.LazyJson;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An object in a list.
 *
 * @param status only for a namespace with a disk quota, and in a list of the kind Schedule
 */
public record ObjectRow(@JsonUnwrapped StoredObject object, @Absent @Nullable Status status) {
    /** The state that comes with a list. */
    public sealed interface Status permits NamespaceStatus, ScheduleStatus {}

    public static ObjectRow of(ObjectInfo info) {
        return of(info, DocumentViews.of(info));
    }

    private static ObjectRow of(ObjectInfo info, DocumentView document) {
        return new ObjectRow(
                StoredObject.of(info, document),
                document.spec().has(NamespaceFields.QUOTA_DISK)
                        ? ObjectFacts.of(info).diskUse()
                        : null);
    }

    /** Converts a long list, one row at a time. For one thread. */
    public static List<ObjectRow> all(List<ObjectInfo> objects) {
        Function<ObjectInfo, DocumentView> views = DocumentViews.sharing();
        return LazyJson.list(objects.size(), i -> of(objects.get(i), views.apply(objects.get(i))));
    }

    /**
     * Converts a list of the kind Schedule, which comes with states. A document does not show a
     * pause.
     */
    public static List<ObjectRow> ofSchedules(List<ObjectInfo> schedules) {
        return LazyJson.list(
                schedules.size(),
                i -> {
                    ObjectInfo info = schedules.get(i);
                    return new ObjectRow(StoredObject.of(info), ObjectFacts.of(info).schedule());
                });
    }
}
