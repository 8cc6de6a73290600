package io.hadron.server.api.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Cron;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ScheduleStartTimeTest {
    private static MetadataCommand.ApplyChangeSet applied(DesiredObject... objects) {
        return MetadataCommand.ApplyChangeSet.of(
                ChangeSet.apply("", List.of(objects), ChangeSet.Options.NONE), 90_000);
    }

    @Test
    void onlySchedulesNeedTheTimeOfTheMajority() throws RequestFailure {
        QualifiedName name = QualifiedName.of("default", "s");
        var spec =
                new ScheduleSpec(
                        new Cron("0 0 1 1 0", 1, 1, 2, 2, 1), "UTC", name.name(), "t", false);
        var schedule = applied(new DesiredObject(name, Labels.NONE, spec, Origin.NONE));
        ScheduleStartTime fast = new ScheduleStartTime(() -> OptionalLong.of(30_000));
        ScheduleStartTime unsure = new ScheduleStartTime(OptionalLong::empty);

        assertThat(fast.corrected(schedule).timeMs()).isEqualTo(30_000);
        assertThatThrownBy(() -> unsure.corrected(schedule)).isInstanceOf(RequestFailure.class);
        assertThat(unsure.corrected(applied())).isEqualTo(applied());
    }
}
