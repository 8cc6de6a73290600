package io.hadron.harness.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The list of all scenarios. */
public final class Catalog {
    /** The scenarios of a short run, which take only seconds and find most failures. */
    public static final List<String> SHORT = List.of("F06", "F26", "F61", "F76", "F80", "F104");

    /** The scenarios that also work in containers, since their faults hit whole nodes. */
    public static final Set<String> IN_CONTAINERS =
            Set.of("F01", "F06", "F13", "F14", "F15", "F45", "F86", "F121", "F122", "F123");

    private Catalog() {}

    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        all.addAll(LeaderScenarios.all());
        all.addAll(DiskScenarios.all());
        all.addAll(RotScenarios.all());
        all.addAll(DamagedLogs.all());
        all.addAll(FlippedBatch.all());
        all.addAll(LastReplica.all());
        all.addAll(FullDisk.all());
        all.addAll(Stalls.all());
        all.addAll(KillsAtStart.all());
        all.addAll(EmptyDirectory.all());
        all.addAll(ControllerScenarios.all());
        all.addAll(MembershipScenarios.all());
        all.addAll(NetworkScenarios.all());
        all.addAll(TwoNamespaces.all());
        all.addAll(TlsFaults.all());
        all.addAll(WrongLogins.all());
        all.addAll(Upgrades.all());
        all.addAll(TransactionScenarios.all());
        all.addAll(OutTableScenarios.all());
        all.addAll(PipelineScenarios.all());
        all.addAll(WorkerFaults.all());
        all.addAll(LinkedClusters.all());
        all.addAll(Disasters.all());
        all.addAll(KafkaScenarios.twinsOf(all));
        all.sort(Comparator.comparingInt(scenario -> Integer.parseInt(scenario.id().substring(1))));
        return List.copyOf(all);
    }

    /** Returns why a scenario cannot run with these options; null = it can. */
    static @Nullable String obstacle(Scenario scenario, TrialOptions options) {
        if (options.secure() && scenario.needs().contains(Need.HISTORY)) {
            return "begins with a released version that knows no TLS: leave out --secure";
        }
        if (options.secure() && scenario.needs().contains(Need.PLAIN_PORTS)) {
            return "plays nodes without TLS: leave out --secure";
        }
        String here = scenario.obstacle();
        if (here != null || options.image().isEmpty()) {
            return here;
        }
        if (IN_CONTAINERS.contains(scenario.id())) {
            return Need.DOCKER.missing();
        }
        return "needs nodes in processes: containers can only be killed, paused, stopped and"
                + " disconnected";
    }

    /**
     * Returns the scenario with this id.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Scenario of(String id) {
        return all().stream()
                .filter(scenario -> scenario.id().equalsIgnoreCase(id))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "there is no scenario " + id + " (--list shows all)"));
    }
}
