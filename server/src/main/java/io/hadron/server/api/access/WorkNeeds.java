package io.hadron.server.api.access;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.Skips;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The needs of connectors, jobs and accounts. A worker must do nothing for an author that the
 * author may not do.
 */
final class WorkNeeds {
    private static final String ALL = "*";

    private WorkNeeds() {}

    /** The rights to apply a spec. */
    static Needs ofAuthor(ObjectRef ref, WorkSpec spec) {
        List<Needs> needs = new ArrayList<>(List.of(Needs.change(ref)));
        needs.addAll(ofData(ref.namespace(), spec));
        if (spec.account() != null) {
            needs.add(accounts(ref.namespace(), spec.account()));
        }
        WorkSpec job = spec.job();
        if (job != null) {
            needs.add(
                    new Needs.On(
                            Right.JOBS,
                            new Target.Named(Kind.JOB, ref.namespace(), ref.name() + "-" + ALL)));
            needs.addAll(ofData(ref.namespace(), job));
            if (job.account() != null) {
                needs.add(accounts(ref.namespace(), job.account()));
            }
        }
        return new Needs.All(needs);
    }

    /** The rights on streams and stages that a worker uses for a spec. */
    static List<Needs.On> ofData(String namespace, WorkSpec spec) {
        List<Needs.On> needs = new ArrayList<>();
        if (spec.reads() != null) {
            needs.add(stream(Right.CONSUME, namespace, spec.reads()));
        }
        if (spec.output() != null) {
            needs.add(stream(Right.PUBLISH, namespace, spec.output()));
            if (spec.hasSource("outbox")) {
                // It compares duplicates with their records.
                needs.add(stream(Right.CONSUME, namespace, spec.output()));
            }
        }
        Skips.of(spec)
                .deadLetters()
                .forEach(name -> needs.add(stream(Right.PUBLISH, namespace, name)));
        if (spec.pipeline() != null && spec.stageName() != null) {
            needs.add(
                    new Needs.On(
                            Right.STAGES,
                            new Target.Stage(
                                    QualifiedName.of(namespace, spec.pipeline()),
                                    spec.stageName())));
        }
        return needs;
    }

    /** An account decides where its secrets and the records of its users go. */
    static Needs ofAccount(MetadataView view, ObjectRef account, WorkSpec next) {
        String namespace = account.namespace();
        String name = account.name();
        WorkSpec now =
                view.object(account) instanceof WorkInfo stored
                        ? stored.spec()
                        : WorkSpec.of(Kind.ACCOUNT);
        if (now.with("rate", null).equals(next.with("rate", null))) {
            return Needs.EVERY_CALLER;
        }
        List<WorkSpec> others =
                view.work().stream()
                        .filter(work ->
                                work.ref().namespace().equals(namespace)
                                        && !work.ref().equals(account))
                        .map(work -> Objects.requireNonNullElse(work.spec().job(), work.spec()))
                        .toList();
        List<Needs> needs = new ArrayList<>();
        if (next.ambient()) {
            needs.add(accounts(namespace, ALL));
        }
        for (String file : next.secrets().values()) {
            boolean own =
                    file.matches(Pattern.quote(name) + "[-._].*")
                            && others.stream()
                                    .noneMatch(other -> other.secrets().containsValue(file));
            if (!own && !now.secrets().containsValue(file)) {
                needs.add(accounts(namespace, file));
            }
        }
        others.stream()
                .filter(user -> name.equals(user.account()))
                .forEach(user -> needs.addAll(ofData(namespace, user)));
        return new Needs.All(needs);
    }

    /**
     * Returns true for a new job that a sink prescribes. A worker may submit it for the sink's
     * author.
     */
    static boolean isPrescribed(MetadataView view, DesiredObject job) {
        return job.spec().kind() == Kind.JOB
                && view.object(job.ref()) == null
                && view.work().stream()
                        .anyMatch(sink ->
                                sink.ref().namespace().equals(job.ref().namespace())
                                        && job.ref().name().startsWith(sink.ref().name() + "-")
                                        && sink.spec().mirror() == null
                                        && job.spec().equals(sink.spec().job()));
    }

    /** Nodes do not know when a job has ended, so its age stands in for that. */
    static Needs ofExpiry(MetadataView view, ObjectRef job, long nowMs) {
        boolean young =
                view.object(job) instanceof WorkInfo stored
                        && nowMs - stored.meta().createdMs() < stored.spec().keep().toMillis();
        return young ? Needs.change(job) : Needs.object(Right.WORK, job);
    }

    private static Needs.On stream(Right right, String namespace, String name) {
        return new Needs.On(right, new Target.Named(Kind.STREAM, namespace, name));
    }

    private static Needs accounts(String namespace, String name) {
        return new Needs.On(Right.ACCOUNTS, new Target.Named(Kind.ACCOUNT, namespace, name));
    }
}
