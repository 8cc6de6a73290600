package io.hadron.operations.backup.run;

import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.core.fields.FieldPath;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.ddl.AddressKeys;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.ddl.SpecView;
import io.hadron.ddl.WorkField;
import io.hadron.ddl.WorkFields;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.backup.format.Attachment;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.SavedDocument;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.inspect.NameList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Names the parts of a cluster that a point lacks. */
final class Omissions {
    private final BackupSurvey survey;
    private final Contents contents;
    private final List<String> texts = new ArrayList<>();

    Omissions(BackupSurvey survey, Contents contents, List<String> leftOut) {
        texts.addAll(leftOut);
        this.survey = survey;
        this.contents = contents;
    }

    /**
     * Returns one text for each kind of omission, and warns of those that no flag has asked for.
     *
     * @param forbidden the pipelines without their state, each with the reason
     * @param callees the pipelines that a saved revision calls
     * @param unread the warnings about progress
     */
    List<String> find(
            Map<ObjectRef, String> forbidden,
            Set<ObjectRef> callees,
            List<String> unread,
            Consumer<String> say) {
        if (Coverage.formatAt(survey.featureLevel()) == 1) {
            addOfFormatOne();
        }
        forbidden.values().stream()
                .findFirst()
                .ifPresent(why -> add("the state of the instances", forbidden.keySet(), why));
        contents.streams().forEach(stream -> stream.damage().ifPresent(texts::add));
        addChildren(callees);
        add(
                "a usable document",
                matching(document ->
                        !DdlParser.parse(List.of(new SourceFile("backup", document.yaml())))
                                .problems()
                                .isEmpty()),
                "hadron lint names the reason; apply a corrected one");
        add(
                "the keys in the addresses",
                matching(document ->
                        is(document, "Account", "Connector", "Job") && hasHiddenKey(document)),
                "they need consume on all streams of their namespace");
        texts.forEach(text -> say.accept("warning: the point lacks " + text + "."));
        if (!unread.isEmpty()) {
            texts.add("some progress (" + NameList.of(unread) + ")");
        }
        if (!contents.selection().isEmpty()) {
            addUnselected();
        }
        add(
                "some records",
                contents.streams().stream()
                        .filter(stream ->
                                !stream.isOwned()
                                        && stream.partitions().stream()
                                                .anyMatch(SavedPartition::lacksRecords))
                        .map(SavedStream::name)
                        .toList(),
                "deleted before a point could save them");

        if (survey.hasCredentials() && contents.attached(Attachment.Kind.ACCESS).isEmpty()) {
            texts.add("users and tokens (see --with-access)");
        }
        return texts;
    }

    /** A selection brings only the callees of the newest revisions along. */
    private void addChildren(Set<ObjectRef> callees) {
        Set<String> saved = new HashSet<>();
        contents.streams().forEach(stream -> saved.add(stream.name()));
        for (SavedDocument document : contents.documents()) {
            if (callees.contains(document.ref())) {
                String input =
                        document.ref().namespace()
                                + "/"
                                + DocumentViews.of(document.yaml()).input();
                if (!saved.contains(input)) {
                    add(
                            "the instances",
                            List.of(document.ref()),
                            "an earlier revision of a saved pipeline calls it; add --stream "
                                    + input);
                }
            }
        }
    }

    private void addOfFormatOne() {
        String why = "needs feature level " + FeatureLevel.SURVIVAL + ": hadron cluster upgrade";
        add("the state of the instances", matching(document -> is(document, "Pipeline")), why);
        add("the due times", matching(document -> is(document, "Schedule")), why);
        add(
                "the progress",
                matching(document -> is(document, "Connector") && has(document, WorkFields.SOURCE)),
                why);
        add(
                "the ids of the deleted records",
                matching(document -> is(document, "Stream") && has(document, StreamFields.DEDUPE)),
                why);
    }

    private void addUnselected() {
        Set<String> saved = new HashSet<>();
        for (SavedStream stream : contents.streams()) {
            saved.add(
                    Owned.ownerOrSelf(
                                    io.hadron.core.model.ObjectRef.stream(
                                            QualifiedName.parse(stream.name())))
                            .toString());
        }
        Predicate<SavedDocument> lacked = document -> !saved.contains(document.ref().toString());
        add(
                "the records, progress and instances",
                matching(lacked.and(document -> is(document, "Stream"))),
                "not chosen with --stream");
        add(
                "the tasks and files",
                matching(lacked.and(document -> is(document, "Connector", "Job", "Plugin"))),
                "--stream saves only its own connectors, and only with consume on all streams of their namespace");
    }

    private List<ObjectRef> matching(Predicate<SavedDocument> test) {
        return contents.documents().stream().filter(test).map(SavedDocument::ref).toList();
    }

    private static boolean is(SavedDocument document, String... kinds) {
        return List.of(kinds).contains(document.ref().kind());
    }

    private static boolean has(SavedDocument document, FieldPath field) {
        return DocumentViews.of(document.yaml()).spec().has(field);
    }

    private static boolean hasHiddenKey(SavedDocument document) {
        SpecView spec = DocumentViews.of(document.yaml()).spec();
        WorkField path = WorkFields.CONFIG.entry("path");
        return Stream.of(WorkFields.ENDPOINT, path, path.in(WorkFields.JOB))
                .anyMatch(field -> spec.text(field).contains(AddressKeys.MASK));
    }

    private void add(String part, Collection<?> owners, String why) {
        if (!owners.isEmpty()) {
            texts.add(part + " of " + NameList.of(owners) + " (" + why + ")");
        }
    }
}
