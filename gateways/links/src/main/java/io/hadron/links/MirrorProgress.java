package io.hadron.links;

import io.hadron.client.HadronException;
import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.text.Plural;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.proto.wire.ProgressOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides for one mirror and one round which progress is installed, and collects the problems. */
final class MirrorProgress {
    /** The subject of a problem that all groups of the mirror have. */
    static final String ALL = "the groups";

    private static final String ALL_KAFKA = "Kafka's groups";

    private static final String SCHEDULE = "the schedule ";
    private static final int NAMED_WARNINGS = 20;

    final LedMirror mirror;
    final Followers followers;
    private final boolean copiesPause;

    /** By their subjects. */
    final SortedMap<String, String> problems = new TreeMap<>();

    /** Whether this node has missed no deletion of a group in Kafka before this round. */
    boolean watched;

    /** Unless it is watched: the groups that have offsets on the mirror, and no members. */
    final Set<String> held = new HashSet<>();

    /** Whether {@link #held} is complete. */
    boolean recalled;

    /** The groups that have no offsets on Kafka's topic any more. */
    final Set<String> gone = new HashSet<>();

    private final SortedSet<String> warnings = new TreeSet<>();

    /** The source's terms before the read, by partition. */
    private final Map<Integer, Long> proven = new HashMap<>();

    private final Set<String> subjects = new HashSet<>(List.of(ALL, ALL_KAFKA));

    MirrorProgress(LedMirror mirror, Followers followers, boolean copiesPause) {
        this.copiesPause = copiesPause;
        this.mirror = mirror;
        this.followers = followers;
        mirror.partitions()
                .forEach(index -> proven.put(index, mirror.provenTerm().applyAsLong(index)));
        followers.groups().forEach(name -> subjects.add(subject(name)));
    }

    /** Returns everything that can have a problem. */
    Set<String> subjects() {
        return subjects;
    }

    List<String> warnings() {
        List<String> named = new ArrayList<>(warnings.stream().limit(NAMED_WARNINGS).toList());
        if (warnings.size() > NAMED_WARNINGS) {
            named.add(
                    followers.mirror()
                            + " has "
                            + Plural.of(warnings.size() - NAMED_WARNINGS, "more warning"));
        }
        return named;
    }

    /**
     * Returns the entries to install.
     *
     * @param entries those of the mirror's source
     */
    List<ProgressEntry> choose(ProgressReading reading, List<ProgressEntry> entries) {
        warnings.addAll(reading.warnings());
        reading.hidden().forEach(this::checkHidden);
        Set<Integer> sound = soundPartitions(reading);
        Set<String> missing = new HashSet<>(followers.groups());
        // The source creates these groups at their first use.
        missing.removeIf(RedriveMarks::isName);
        List<ProgressEntry> chosen = schedules(entries, sound, reading.problems().isEmpty());
        Map<String, Map<Integer, ProgressEntry>> offsets = new TreeMap<>();
        for (ProgressEntry entry : entries) {
            if (entry.getOwner() == ProgressOwner.OWNER_KAFKA_GROUP) {
                String document = followers.documentOf(entry.getName());
                if (entry.getHead() >= 0) {
                    missing.remove(document);
                }
                if (document != null || followers.allOfKafka()) {
                    offsets.computeIfAbsent(
                                    followers.localId(entry.getName()), _ -> new HashMap<>())
                            .merge(
                                    entry.getPartition(),
                                    entry,
                                    (a, b) -> a.getHead() <= b.getHead() ? a : b);
                }
            } else if (entry.getOwner() == ProgressOwner.OWNER_GROUP
                    && followers.groups().contains(entry.getName())) {
                missing.remove(entry.getName());
                if (sound.contains(entry.getPartition())) {
                    chosen.add(entry);
                }
            }
        }
        Optional<ProgressReading.Unread> coordinator =
                reading.problems().stream().filter(unread -> unread.stream() == 0).findFirst();
        if (coordinator.isPresent()) {
            problems.put(ALL_KAFKA, reason(coordinator.get().cause()));
        } else if (!sound.isEmpty()) {
            missing.forEach(name ->
                    problems.put(
                            subject(name),
                            mirror.sourceName()
                                    + " has no such group at the source, or the link's token may not view it; if the original is gone, delete its follower"));
        }
        offsets.forEach((id, known) -> {
            addOffsets(chosen, id, known, sound, coordinator.isEmpty());
            if (known.values().stream().allMatch(entry -> entry.getHead() < 0)) {
                gone.add(id);
            }
        });
        return chosen;
    }

    private List<ProgressEntry> schedules(
            List<ProgressEntry> entries, Set<Integer> sound, boolean complete) {
        List<ProgressEntry> chosen = new ArrayList<>();
        Set<String> missing = new HashSet<>(followers.schedules());
        for (ProgressEntry entry : entries) {
            if (entry.getOwner() == ProgressOwner.OWNER_SCHEDULE
                    && missing.remove(entry.getName())
                    && sound.contains(entry.getPartition())) {
                chosen.add(entry);
            }
        }
        if (complete && !sound.isEmpty()) {
            missing.forEach(name ->
                    problems.put(
                            SCHEDULE + name,
                            mirror.sourceName()
                                    + " has no such schedule at the source, the link's token may not view it, or the source is too old"));
        }
        return chosen;
    }

    /** A Kafka group whose id has no prefix is in the default namespace, whatever it reads. */
    private void checkHidden(String namespace) {
        if (followers.spec().kafkaGroups()
                && (namespace.equals(NamespaceName.DEFAULT.value())
                        || namespace.equals(followers.spec().stream().namespace().value()))) {
            problems.put(
                    ALL_KAFKA,
                    "the link's token needs view: [\"*\"] in the source's namespace "
                            + namespace
                            + " for kafkaGroups: true");
        }
    }

    /** A group that was created again lacks some offsets, and their copies must go too. */
    private static void addOffsets(
            List<ProgressEntry> chosen,
            String id,
            Map<Integer, ProgressEntry> known,
            Set<Integer> partitions,
            boolean complete) {
        ProgressEntry none =
                ProgressEntry.newBuilder()
                        .setOwner(ProgressOwner.OWNER_KAFKA_GROUP)
                        .setHead(-1)
                        .build();
        for (int index : partitions) {
            if (complete || known.containsKey(index)) {
                chosen.add(
                        known.getOrDefault(index, none).toBuilder()
                                .setName(id)
                                .setPartition(index)
                                .build());
            }
        }
    }

    /**
     * Progress means the mirror's records only if it comes from the term in which the source has
     * proven that it has these records.
     */
    private Set<Integer> soundPartitions(ProgressReading reading) {
        Set<Integer> sound = new TreeSet<>();
        Set<Integer> doubtful = new HashSet<>();
        for (ProgressReading.Answer answer : reading.answers()) {
            int index = answer.partition();
            if (answer.stream() == mirror.sourceStreamId() && proven.containsKey(index)) {
                boolean same =
                        proven.get(index) == answer.term()
                                && mirror.provenTerm().applyAsLong(index) == answer.term();
                (same ? sound : doubtful).add(index);
            }
        }
        for (ProgressReading.Unread unread : reading.problems()) {
            if (unread.stream() == mirror.sourceStreamId()
                    && proven.containsKey(unread.partition())) {
                doubtful.add(unread.partition());
                problems.putIfAbsent(ALL, reason(unread.cause()));
            }
        }
        sound.removeAll(doubtful);
        if (sound.size() < proven.size()) {
            problems.putIfAbsent(ALL, "the source has changed during the read");
        }
        return sound;
    }

    void installed(ProgressEntry entry, ProgressInstalled result) {
        boolean kafka = entry.getOwner() == ProgressOwner.OWNER_KAFKA_GROUP;
        String subject =
                entry.getOwner() == ProgressOwner.OWNER_SCHEDULE
                        ? SCHEDULE + entry.getName()
                        : subject(
                                kafka
                                        ? new KafkaGroupName(entry.getName()).toString()
                                        : entry.getName());
        subjects.add(subject);
        if (kafka && gone.contains(entry.getName()) && result.getLocal()) {
            return; // The group exists only here, and has nothing to follow.
        }

        // Local groups work on a mirror as usual, unless a document asks them to follow.
        if (result.hasFailure()
                && (!result.getLocal()
                        || followers
                                .kafkaNames()
                                .contains(KafkaNames.split(entry.getName()).name()))) {
            problems.putIfAbsent(subject, result.getFailure().getMessage());
        } else if (result.hasFailure()) {
            warnings.add(
                    subject
                            + " does not follow on "
                            + followers.mirror()
                            + ": "
                            + result.getFailure().getMessage());
        } else if (result.getTrimmed() && kafka) {
            // Abandoned Kafka groups are common, and must not prevent a promotion.
            warnings.add(
                    subject
                            + " is before the first offset of the mirror "
                            + followers.mirror()
                            + ", and may skip records");
        } else if (result.getTrimmed()) {
            problems.putIfAbsent(
                    subject,
                    "the mirror has deleted messages that the source's group has not finished; let that group catch up, and raise the mirror's retention");
        }
        if (entry.getPaused()) {
            warnings.add(
                    subject
                            + " is paused at the source of "
                            + followers.mirror()
                            + (copiesPause
                                    ? ", and stays paused after a promotion"
                                    : ", and a pause is not copied"));
        }
    }

    static String reason(HadronException failure) {
        return failure.fault().message();
    }

    private static String subject(String group) {
        return "the group " + group;
    }
}
