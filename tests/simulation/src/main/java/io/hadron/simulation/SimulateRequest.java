package io.hadron.simulation;

import io.hadron.core.model.OffsetKind;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.FaultKind;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The options of {@code ./hadron simulate}. */
final class SimulateRequest {
    private static final int MAX_THREADS = 1_000;

    long seeds = 1_000;
    int threads = Runtime.getRuntime().availableProcessors();
    SimulationOptions options = SimulationOptions.seed(1).withOffsets(null);

    @Option(names = "--all")
    boolean all;

    @Option(names = "--help")
    boolean help;

    @Option(names = "--history")
    boolean history;

    @Option(names = "--shrink")
    boolean shrink;

    @Option(names = "--table")
    boolean table;

    @Option(names = "--pipelines")
    boolean pipelines;

    @Option(names = "--compaction")
    boolean compaction;

    @Option(names = "--kafka")
    boolean kafka;

    @Option(names = "--mirror")
    boolean mirror;

    @Option(names = "--workflows")
    boolean workflows;

    @Option(names = "--schedules")
    boolean schedules;

    @Option(names = "--disasters")
    private boolean disasters;

    @Option(names = "--ledger")
    boolean ledger;

    @Option(names = "--loops")
    boolean loops;

    @Option(names = "--heal")
    boolean heal;

    @Option(names = "--dormant")
    boolean dormant;

    @Option(names = "--tier")
    boolean tier;

    @Option(names = "--torn")
    boolean torn;

    @Option(names = "--bulk")
    boolean bulk;

    @Option(names = "--outbox")
    boolean outbox;

    @Option(names = "--transactions")
    boolean transactions;

    static SimulateRequest parse(String[] words) {
        return Arguments.parse(
                        new SimulateRequest(), words, "unknown option, or its value is missing")
                .complete();
    }

    /** Returns whether any mode is chosen so far. */
    private static boolean refuseBeside(boolean others, boolean chosen, String mode) {
        if (others && chosen) {
            throw new IllegalArgumentException(mode + " takes no other mode");
        }
        return others || chosen;
    }

    private SimulateRequest complete() {
        if (seeds > Long.MAX_VALUE - options.seed()) {
            throw new IllegalArgumentException(
                    "--from and --seeds exceed the largest possible seed");
        }
        boolean added = compaction || pipelines || outbox || transactions || kafka;
        if ((mirror && workflows) || ((mirror || workflows) && added)) {
            throw new IllegalArgumentException(
                    (mirror ? "--mirror" : "--workflows")
                            + " takes no other mode: each seed draws its own features");
        }
        if (workflows && options.offsets() == OffsetKind.DENSE) {
            throw new IllegalArgumentException(
                    "--workflows runs at feature level 12, which has no dense streams; use --ledger");
        }
        boolean others = added || mirror || workflows;
        others = refuseBeside(others, schedules, "--schedules");
        others = refuseBeside(others, ledger, "--ledger");
        others = refuseBeside(others, disasters, "--disasters");
        others = refuseBeside(others, loops, "--loops");
        others = refuseBeside(others, heal, "--heal");
        others = refuseBeside(others, dormant, "--dormant");
        others = refuseBeside(others, tier, "--tier");
        others = refuseBeside(others, bulk, "--bulk");
        refuseBeside(others, torn, "--torn");
        if (bulk) {
            options = options.withBulk();
        } else if (torn) {
            options = options.withTornWrites();
        } else if (tier) {
            options = options.withTier();
        } else if (dormant) {
            options = options.withDormancy();
        } else if (heal) {
            options = options.withHealing();
        } else if (disasters) {
            options = options.withDisasters();
        } else if (loops) {
            options = options.withLoops();
        } else if (ledger) {
            options = options.withLedger();
        } else if (schedules) {
            options = options.withSchedules();
        } else if (workflows) {
            options = options.withWorkflows();
        } else if (mirror) {
            options = options.withMirror();
        } else if (compaction) {
            options = options.withCompaction();
        } else if (pipelines) {
            options = options.withPipelines();
        } else if (outbox) {
            options = options.withOutTable();
        } else if (transactions) {
            options = options.withTransactions();
        }
        if (kafka) {
            options = options.withKafka();
        }
        return this;
    }

    @Option(names = "--seeds")
    void setSeeds(String value) {
        seeds = Arguments.number("--seeds", value, 1, Long.MAX_VALUE);
    }

    @Option(names = "--threads")
    void setThreads(String value) {
        threads = (int) Arguments.number("--threads", value, 1, MAX_THREADS);
    }

    @Option(names = "--from")
    void setFrom(String value) {
        options = options.withSeed(Arguments.number("--from", value, 0, Long.MAX_VALUE));
    }

    @Option(names = "--millis")
    void setMillis(String value) {
        options = options.lasting(Arguments.number("--millis", value, 1, Long.MAX_VALUE));
    }

    @Option(names = "--nodes")
    void setNodes(String value) {
        options = options.withNodes((int) Arguments.number("--nodes", value, 0, 9));
    }

    @Option(names = "--clients")
    void setClients(String value) {
        options = options.withClients((int) Arguments.number("--clients", value, 0, 1_000));
    }

    @Option(names = "--offsets")
    void setOffsets(String value) {
        options =
                options.withOffsets(
                        named("--offsets", value.toUpperCase(Locale.ROOT), OffsetKind.values()));
    }

    @Option(names = "--bug")
    void setBug(String value) {
        options = options.withBug(named("--bug", value, PlantedBug.values()));
    }

    @Option(names = "--without")
    void setWithout(String value) {
        for (String kind : value.split(",", -1)) {
            options = options.without(named("--without", kind, FaultKind.values()));
        }
    }

    private static <E extends Enum<E>> E named(String option, String name, E[] all) {
        for (E one : all) {
            if (one.name().equals(name)) {
                return one;
            }
        }
        throw new IllegalArgumentException(option + " does not know " + name);
    }
}
