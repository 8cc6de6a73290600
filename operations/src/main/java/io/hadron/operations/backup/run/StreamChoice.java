package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.BackupCalls;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.core.model.NamespaceName;
import io.hadron.operations.FailureKind;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The streams of one point: those that were asked for, without those that would end the backup of
 * all others.
 */
final class StreamChoice {
    private final BackupCalls calls;
    private final List<String> asked;
    private final Supplier<List<String>> askedBefore;
    private final Set<String> deleted = new TreeSet<>();
    private final Map<String, String> leftOut = new TreeMap<>();
    private final Culprits culprits = new Culprits();

    /**
     * The streams that are left out, each with a partition that it needs and that has no leader.
     */
    private final Map<String, String> unavailable = new TreeMap<>();

    private List<String> lastLeaderless = List.of();
    private boolean hasFoundAll;

    /**
     * @param asked empty = all
     * @param askedBefore gives the selection of the last point, which tells a deleted stream from a
     *     mistyped name
     */
    StreamChoice(BackupCalls calls, List<String> asked, Supplier<List<String>> askedBefore) {
        this.calls = calls;
        this.asked = asked;
        this.askedBefore = askedBefore;
    }

    List<String> asked() {
        return asked;
    }

    Culprits culprits() {
        return culprits;
    }

    /** Takes a survey with the names of the streams that the point has now. */
    BackupSurvey survey(Function<List<String>, BackupSurvey> question) {
        BackupSurvey survey;
        if (leftOut.isEmpty() && unavailable.isEmpty()) {
            survey = ofExisting(question);
        } else {
            List<String> rest = rest(Set.of());
            if (rest.isEmpty()) {
                throw CutAttempt.spoiled("no stream is left to save");
            }
            survey = question.apply(rest);
        }
        culprits.saw(survey);
        lastLeaderless = survey.leaderless();
        return survey;
    }

    /** Takes a survey in which all have leaders, without the streams that get none in time. */
    BackupSurvey awaitLeaders(boolean withDocuments) {
        try {
            return survey(names -> calls.survey(names, withDocuments));
        } catch (HadronException e) {
            if (FailureKind.of(e) != FailureKind.UNAVAILABLE || !leaveOutLeaderless()) {
                throw e;
            }
            return awaitLeaders(withDocuments);
        }
    }

    /**
     * Only partitions that lacked a leader before the wait count, since others may be amid an
     * election. Every stream needs those of the system.
     */
    private boolean leaveOutLeaderless() {
        if (lastLeaderless.isEmpty()) {
            return false;
        }
        Set<String> stuck = new HashSet<>(lastLeaderless);
        stuck.retainAll(new HashSet<>(survey(calls::surveyForCheck).leaderless()));
        if (stuck.isEmpty()
                || stuck.stream().anyMatch(place -> place.startsWith(NamespaceName.SYSTEM + "/"))) {
            return false;
        }
        List<String> rest = rest(Set.of());
        Map<String, String> found = new TreeMap<>();
        findNeeding(stuck, rest, found);
        if (found.isEmpty() || found.size() == rest.size()) {
            return false;
        }
        unavailable.putAll(found);
        return true;
    }

    /** A stream also needs the streams that a survey adds to it, such as those of its callees. */
    private void findNeeding(Set<String> stuck, List<String> names, Map<String, String> found) {
        if (names.isEmpty()) {
            return;
        }
        List<String> needed =
                calls.surveyForCheck(names).leaderless().stream().filter(stuck::contains).toList();
        if (!needed.isEmpty() && names.size() == 1) {
            found.put(names.getFirst(), needed.getFirst());
        } else if (!needed.isEmpty()) {
            int half = names.size() / 2;
            findNeeding(stuck, names.subList(0, half), found);
            findNeeding(stuck, names.subList(half, names.size()), found);
        }
    }

    private BackupSurvey ofExisting(Function<List<String>, BackupSurvey> question) {
        List<String> names = asked.stream().filter(name -> !deleted.contains(name)).toList();
        try {
            BackupSurvey survey = question.apply(names);
            hasFoundAll = true;
            return survey;
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_STREAM) {
                throw e;
            }
            Set<String> gone = new HashSet<>(names);
            calls.surveyForCheck(List.of()).streams().forEach(stream -> gone.remove(stream.name()));
            if (gone.isEmpty()
                    || gone.size() == names.size()
                    || !(hasFoundAll || askedBefore.get().containsAll(gone))) {
                throw e;
            }
            deleted.addAll(gone);
            return ofExisting(question);
        }
    }

    private List<String> rest(Set<String> without) {
        return ofExisting(calls::surveyForCheck).streams().stream()
                .map(BackupSurvey.ChosenStream::name)
                .filter(name ->
                        !unavailable.containsKey(name)
                                && !leftOut.containsKey(Culprits.namespaceOf(name))
                                && !without.contains(Culprits.namespaceOf(name)))
                .toList();
    }

    /** Returns false, and changes nothing, if that would not help or would leave no stream. */
    boolean leaveOut(Set<String> namespaces, String why) {
        if (leftOut.keySet().containsAll(namespaces) || rest(namespaces).isEmpty()) {
            return false;
        }
        namespaces.forEach(namespace -> leftOut.putIfAbsent(namespace, why));
        return true;
    }

    /**
     * A restore would start a connector without its streams afresh. It passes over the other
     * documents by itself.
     */
    boolean keeps(ObjectRef document) {
        return !leftOut.containsKey(document.namespace())
                || !List.of("Connector", "Job", "Plugin").contains(document.kind());
    }

    /** Returns a text for each part that was asked for and is not saved. */
    List<String> lacking() {
        List<String> texts = new ArrayList<>();
        leftOut.forEach((name, why) -> texts.add(Coverage.ofNamespace(name, why)));
        unavailable.forEach((name, partition) -> texts.add(Coverage.ofStream(name, partition)));
        for (String name : deleted) {
            texts.add("the stream " + name + " (it was deleted; remove it from --stream)");
        }
        return texts;
    }
}
