package io.hadron.core.cluster.leadership;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.CaughtUp;
import io.hadron.core.cluster.MetadataCommand.ReportCaughtUp;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Requests of the control groups on one node to the cluster controller. Gathers the requests of a
 * few milliseconds into one command. Not thread-safe.
 *
 * <p>A method that returns true asks its caller to send {@link #next} after {@link #GATHER_MS}.
 */
public final class RequestQueue {
    /** How long the first request waits for others, in milliseconds. */
    public static final long GATHER_MS = 5;

    /** After this time, in milliseconds, {@link #repeat} gets a command that failed. */
    public static final long RETRY_MS = 200;

    private final NodeId self;
    private final Map<ControlGroupId, TermChange> terms = new LinkedHashMap<>();
    private final Set<CaughtUp> learners = new LinkedHashSet<>();
    private boolean announced;

    public RequestQueue(NodeId self) {
        this.self = self;
    }

    /** Asks for a term. Replaces an earlier request of the same group. */
    public boolean add(TermChange change) {
        terms.put(change.group(), change);
        return announce();
    }

    /** Reports a learner that has caught up. Its leader repeats the report until it is counted. */
    public boolean add(CaughtUp learner) {
        learners.add(learner);
        return announce();
    }

    private boolean announce() {
        boolean first = !announced;
        announced = true;
        return first;
    }

    /** Removes and returns all requests, in as few commands as can hold them. */
    public List<MetadataCommand> next() {
        announced = false;
        List<MetadataCommand> commands = new ArrayList<>();
        while (!terms.isEmpty()) {
            commands.add(new StartTerms(take(terms.values())));
        }
        while (!learners.isEmpty()) {
            commands.add(new ReportCaughtUp(self, take(learners)));
        }
        return commands;
    }

    private static <T> List<T> take(Iterable<T> queue) {
        List<T> batch = new ArrayList<>();
        Iterator<T> rest = queue.iterator();
        while (rest.hasNext() && batch.size() < MetadataCommand.STEP) {
            batch.add(rest.next());
            rest.remove();
        }
        return batch;
    }

    /** Adds the requests of a failed command again, except those whose term has ended. */
    public boolean repeat(StartTerms failed, MetadataView view) {
        boolean first = false;
        for (TermChange change : failed.changes()) {
            if (NextTerm.after(view, change.group(), change.expectedTerm()) != null) {
                first |= add(change);
            }
        }
        return first;
    }
}
