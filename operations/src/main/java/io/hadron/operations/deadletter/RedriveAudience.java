package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.core.model.FeatureLevel;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.work.WorkerFacts;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides who gets the letters of a redrive, and warns of the readers that get them unasked. */
final class RedriveAudience {
    private final Call call;
    private final LetterOwner owner;
    private final boolean allGroups;
    private final Set<String> told = new TreeSet<>();
    private @Nullable List<String> others;
    private int level = -1;

    RedriveAudience(Call call, LetterOwner owner, boolean allGroups) {
        this.call = call;
        this.owner = owner;
        this.allGroups = allGroups;
    }

    /**
     * Returns the only reader of a letter in a stream, or null if it is for all.
     *
     * @throws HadronException if other groups would repeat their work
     */
    @Nullable String readerIn(String stream, boolean compacted) {
        // An older node's compaction lets the letter replace a record, which every group must see.
        boolean forAll =
                allGroups
                        || !stream.equals(owner.source())
                        || (compacted && level() < FeatureLevel.SAFE_DEFAULTS);
        if ((forAll || level() < FeatureLevel.SAFE_DEFAULTS) && told.add(stream)) {
            warnOfKafkaGroups(stream);
        }
        if (forAll) {
            return null;
        }
        if (level() >= FeatureLevel.HANDLERS) {
            return (owner.pipeline() ? "Pipeline/" : "Group/") + owner.name();
        }
        if (hasOthers()) {
            throw LetterSender.refused(
                    "below feature level "
                            + FeatureLevel.HANDLERS
                            + " it would also reach "
                            + String.join(", ", others())
                            + "; run hadron cluster upgrade, or accept that with --all-groups");
        }
        return null;
    }

    /** Returns the cluster's feature level. */
    int level() {
        if (level < 0) {
            String kind = owner.pipeline() ? "Pipeline" : "Group";
            level =
                    call.admin().get(kind, owner.namespace(), owner.name()).stream()
                            .mapToInt(info -> WorkerFacts.of(info).featureLevel())
                            .max()
                            .orElse(0);
        }
        return level;
    }

    /** Tells whether the caller sees further groups, pipelines or sinks of the owner's stream. */
    boolean hasOthers() {
        return !others().isEmpty();
    }

    private List<String> others() {
        if (others == null) {
            others =
                    call.admin().get("", owner.namespace(), "").stream()
                            .filter(object ->
                                    List.of("Group", "Pipeline", "Connector")
                                            .contains(object.ref().kind()))
                            .filter(object ->
                                    DocumentViews.of(object).input().equals(owner.input()))
                            .map(object ->
                                    "the "
                                            + object.ref().kind().toLowerCase(Locale.ROOT)
                                            + " "
                                            + object.ref().name())
                            .filter(other ->
                                    !other.equals("the " + owner.kind() + " " + owner.name()))
                            .toList();
        }
        return others;
    }

    private void warnOfKafkaGroups(String stream) {
        List<String> groups;
        try {
            groups =
                    call
                            .admin()
                            .kafkaGroups()
                            .list(
                                    stream.contains("/")
                                            ? stream.substring(0, stream.indexOf('/'))
                                            : "default")
                            .groups()
                            .stream()
                            .filter(group ->
                                    group.positions().stream()
                                            .anyMatch(position -> position.stream().equals(stream)))
                            .map(KafkaGroupInfo::id)
                            .toList();
        } catch (HadronException e) {
            groups = List.of(); // the warning then lacks only their names
        }
        call.say(
                "warning: readers of "
                        + stream
                        + (groups.isEmpty()
                                ? " and Kafka's consumer groups"
                                : " and the Kafka groups " + String.join(", ", groups))
                        + " see the letters as new records");
    }
}
