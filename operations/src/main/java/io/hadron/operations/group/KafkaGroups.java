package io.hadron.operations.group;

import io.hadron.client.StartAt;
import io.hadron.client.admin.KafkaGroupAdmin;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.core.model.Names;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows, moves and deletes the groups of Kafka's clients. */
public final class KafkaGroups {

    private KafkaGroups() {}

    /** Adds Kafka's groups of a namespace to the rows of the native groups. */
    static Report<List<GroupRow>> addTo(
            Report<List<GroupRow>> natives, Call call, String namespace) {
        KafkaGroupAdmin.Listing listing = call.admin().kafkaGroups().list(namespace);
        return joined(natives, listing.groups(), listing.problems());
    }

    /** Adds Kafka's groups of a stream, which may be in any namespace. */
    static Report<List<GroupRow>> addTo(
            Report<List<GroupRow>> natives, Call call, ObjectRef stream) {
        KafkaGroupAdmin.Listing listing = call.admin().kafkaGroups().list("");
        String name = stream.namespace() + "/" + stream.name();
        List<KafkaGroupInfo> readers = new ArrayList<>();
        for (KafkaGroupInfo group : listing.groups()) {
            var positions =
                    group.positions().stream().filter(at -> at.stream().equals(name)).toList();
            if (!positions.isEmpty()) {
                readers.add(
                        new KafkaGroupInfo(
                                group.id(),
                                group.protocol(),
                                group.state(),
                                group.members(),
                                positions));
            }
        }
        return joined(natives, readers, listing.problems());
    }

    private static Report<List<GroupRow>> joined(
            Report<List<GroupRow>> natives, List<KafkaGroupInfo> groups, List<String> problems) {
        List<GroupRow> rows = new ArrayList<>(natives.json());
        List<String> notes = new ArrayList<>(natives.notes());
        problems.forEach(problem ->
                notes.add("warning: groups of Kafka's clients may be missing: " + problem));
        for (KafkaGroupInfo group : groups) {
            rows.addAll(KafkaGroupAnswers.rows(group));
            notes.addAll(warnings(group));
        }
        return new Report<>(rows, notes, natives.shortfall(), natives.failure())
                .withShortfallIf(notes.size() > natives.notes().size(), FailureKind.UNAVAILABLE);
    }

    public static Report<GroupDetails> describe(Call call, KafkaGroupName name) {
        KafkaGroupInfo group = call.admin().kafkaGroups().describe(name.id());
        return report(KafkaGroupAnswers.of(group), group);
    }

    /**
     * Returns the arguments of a seek; null = all.
     *
     * @param stream in the group's namespace, unless it names another
     */
    public static KafkaGroupAdmin.Move move(
            KafkaGroupName name,
            StartAt start,
            @Nullable String stream,
            @Nullable Integer partition) {
        if (partition != null && partition < 0) {
            throw OperationFailure.usage(
                    "there is no partition " + partition, "partitions count from 0");
        }
        ObjectRef ref =
                stream == null
                        ? null
                        : new ObjectNames(name::namespace, null).ref("Stream", stream);
        return new KafkaGroupAdmin.Move(
                start,
                ref == null ? "" : ref.namespace() + "/" + ref.name(),
                partition == null ? -1 : partition);
    }

    /** Refuses the choice of a stream for a native group. */
    public static void requireNoStream(@Nullable String stream) {
        if (stream != null) {
            throw OperationFailure.usage(
                    "only a group of Kafka's clients has several streams", "leave out --stream");
        }
    }

    public static Report<MovedGroup> seek(
            Call call, KafkaGroupName name, KafkaGroupAdmin.Move move) {
        KafkaGroupInfo group = call.admin().kafkaGroups().seek(name.id(), move);
        return report(new MovedGroup(KafkaGroupAnswers.of(group), 0, List.of()), group);
    }

    /** Tells the lag that {@link #seek} would leave, and changes nothing. */
    public static Report<SeekPreview> previewSeek(
            Call call, KafkaGroupName name, KafkaGroupAdmin.Move move) {
        KafkaGroupAdmin admin = call.admin().kafkaGroups();
        KafkaGroupInfo moved = admin.previewSeek(name.id(), move);
        return report(KafkaGroupAnswers.preview(admin.describe(name.id()), moved), moved);
    }

    /**
     * @param confirm runs if the group exists, and throws to keep it
     */
    public static DeletedGroup delete(Call call, KafkaGroupName name, Runnable confirm) {
        call.admin().kafkaGroups().describe(name.id());
        confirm.run();
        call.admin().kafkaGroups().delete(name.id());
        return new DeletedGroup("Group/" + name.qualified(), true);
    }

    private static <T> Report<T> report(T json, KafkaGroupInfo group) {
        List<String> warnings = warnings(group);
        return Report.of(json, warnings)
                .withShortfallIf(!warnings.isEmpty(), FailureKind.UNAVAILABLE);
    }

    private static List<String> warnings(KafkaGroupInfo group) {
        String name = Names.quoted(new KafkaGroupName(group.id()).toString());
        return group.positions().stream()
                .filter(at -> !KafkaGroupAnswers.isAnswered(at))
                .map(at ->
                        "warning: group "
                                + name
                                + ": no answer for "
                                + KafkaGroupAnswers.place(at)
                                + ": "
                                + at.lag().problem())
                .toList();
    }
}
