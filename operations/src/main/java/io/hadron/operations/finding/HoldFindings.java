package io.hadron.operations.finding;

import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.HeldRecords;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.finding.Finding.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The rules for consumers that are in the way of retention. Paused ones count too. */
public final class HoldFindings {
    private static final Set<String> CONCERNED =
            Set.of("Stream", "Group", "Pipeline", "Connector", "Job");

    private HoldFindings() {}

    /** Tells people the findings that concern a stream or one of its consumers. */
    public static void say(Call call, ObjectRef object) {
        if (!CONCERNED.contains(object.kind())) {
            return;
        }
        try {
            String name = object.toString();
            ClientTools.of(call.admin()).causes().holds(object.namespace()).stream()
                    .filter(hold ->
                            name.equals(hold.holder()) || name.equals("Stream/" + hold.stream()))
                    .flatMap(hold -> of(hold).stream())
                    .forEach(found -> call.say("warning: " + found.text() + " " + found.advice()));
        } catch (HadronException e) {
            call.say("warning: held records cannot be checked: " + e.fault().message());
        }
    }

    static List<Finding> of(Admin admin, String namespace) {
        return ClientTools.of(admin).causes().holds(namespace).stream()
                .flatMap(hold -> of(hold).stream())
                .toList();
    }

    private static List<Finding> of(HeldRecords hold) {
        int slash = hold.holder().indexOf('/');
        String kind = hold.holder().substring(0, slash).toLowerCase(Locale.ROOT);
        String name = hold.holder().substring(slash + 1);
        String owner = kind.equals("pipeline") ? hold.holder() : name;
        String describe =
                hold.letters() ? "hadron dlq show " + owner : "hadron describe " + hold.holder();
        List<Finding> found = new ArrayList<>();
        if (hold.lost() > 0) {
            String text =
                    "The retention.size of %s has overtaken the %s %s, which has lost %s."
                            .formatted(
                                    hold.stream(),
                                    kind,
                                    name,
                                    hold.letters()
                                            ? "up to " + Plural.of(hold.lost(), "dead letter")
                                            : Plural.of(hold.lost(), "unfinished record"));
            found.add(
                    Kind.LOST_RECORDS
                            .at(hold.holder(), text)
                            .criticalIf(true)
                            .advise(
                                    "Raise the stream's retention.size, or "
                                            + (hold.letters()
                                                    ? "redrive the letters sooner"
                                                    : "let the " + kind + " catch up")
                                            + "; this finding ends a day after the last loss."
                                            + " To accept such losses, give the stream retention.unfinished: delete.",
                                    describe)
                            .withCount(hold.lost())
                            .with(FindingClue.ofStream(hold.stream())));
        }
        if (hold.held() > 0) {
            String text =
                    "The %s %s holds at least %s of %s beyond the stream's retention, so the stream grows."
                            .formatted(kind, name, Plural.of(hold.held(), "record"), hold.stream());
            found.add(
                    Kind.HELD_RECORDS
                            .at(hold.holder(), text)
                            .advise(release(hold, kind, name, owner), describe)
                            .withCount(hold.held())
                            .with(FindingClue.ofStream(hold.stream())));
        }
        return found;
    }

    private static String release(HeldRecords hold, String kind, String name, String owner) {
        if (hold.letters()) {
            return "The first is a dead letter that nobody has redriven. Run hadron dlq redrive "
                    + owner
                    + ", or hadron dlq purge "
                    + owner
                    + (hold.following() ? ", at the source of the mirror" : "")
                    + ". To let the letters expire, as when another consumer handles them, give the"
                    + " stream retention.unfinished: delete.";
        }
        String finish =
                hold.following()
                        ? "Let the " + kind + " finish them at the source of the mirror"
                        : "Let the " + kind + " finish them";
        String seek =
                kind.equals("group") && !hold.following()
                        ? ", move it with hadron group seek " + name + " --to latest --drop-delayed"
                        : "";
        return finish
                + ". To give them up, delete the "
                + kind
                + seek
                + ", or give the stream retention.unfinished: delete.";
    }
}
