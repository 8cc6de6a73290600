package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.SpecReference;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds stream names of more than 100 characters below the level that allows them. An older node
 * cannot decode a command with such a name, even a refused command.
 */
public final class LongNames {
    private LongNames() {}

    /** Returns a problem for each object that uses a long name too early. */
    public static List<Problem> problems(MetadataView view, ChangeSet changes) {
        if (view.featureLevel() >= FeatureLevel.KAFKA) {
            return List.of();
        }
        Stream<Problem> documents =
                changes.objects().stream()
                        .filter(object -> streamsOf(object).anyMatch(LongNames::isLong))
                        .map(object -> problem(object.ref(), object.origin().place()));
        Stream<Problem> references =
                Stream.concat(
                                changes.deletes().stream(),
                                changes.options().allowDataLoss().stream())
                        .filter(ref -> isLong(ref.name()))
                        .map(ref -> problem(ref, Place.NONE));
        return Stream.concat(documents, references).distinct().toList();
    }

    private static Stream<String> streamsOf(DesiredObject object) {
        if (object.spec() instanceof RoleSpec role) {
            return role.allow().stream().flatMap(LongNames::namesOf);
        }
        return Stream.concat(
                        Stream.of(object.ref()),
                        object.spec().references(object.ref()).stream().map(SpecReference::target))
                .filter(ref -> ref.kind() == Kind.STREAM)
                .map(ObjectRef::name);
    }

    private static Stream<String> namesOf(RoleSpec.Rule rule) {
        return rule.patterns().keySet().stream()
                .filter(verb -> !verb.isOnTopics() && verb != RoleSpec.Verb.STAGES)
                .flatMap(verb -> rule.of(verb).stream());
    }

    private static boolean isLong(String name) {
        return name.length() > Names.MAX_LONG && !Owned.isOwned(name);
    }

    private static Problem problem(ObjectRef ref, Place place) {
        return new Problem(
                ProblemCode.NOT_AVAILABLE_YET,
                place,
                ref
                        + ": a name of more than "
                        + Names.MAX_LONG
                        + " characters needs feature level "
                        + FeatureLevel.KAFKA,
                "raise the level with: hadron cluster upgrade");
    }
}
