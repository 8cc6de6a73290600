package io.hadron.bench.compare;

import io.hadron.bench.jmh.Microbenchmarks;
import java.util.List;
import java.util.Map;

/**
 * Compares the modes {@code required} and {@code open}. Rates vary by more than the bar, so the bar
 * applies to the time of the check alone.
 */
record RightsCost(AccessRun run) {
    void measure() {
        Findings findings = run.findings();
        Pairs pairs;
        try (Broker open = run.start("open", false, Map.of());
                SecuredNode secured = SecuredNode.start(run, false)) {
            Variant required =
                    new Variant(
                            "required", secured.broker(), "--token", secured.publisher("load", ""));
            pairs = run.pairs(run.requests("rights"), new Variant("open", open), required);
            pairs.report(findings);
        }
        Microbenchmarks.Cost check = Microbenchmarks.costOf("RightsBenchmark");
        double checkNanos = findings.add("rights: one check, ns", check.nanos());
        findings.add("rights: one check, allocated bytes", check.bytes());
        List<Double> requestNanos =
                pairs.base().values(load -> load.brokerCpuSecondsPerMillion() * 1_000);
        findings.add("rights: broker CPU of one request, ns", requestNanos);
        findings.add(
                "rights: one check, % of a request",
                requestNanos.stream().map(nanos -> 100 * checkNanos / nanos).toList(),
                new Bar.ValueAtMost(1));
    }
}
