package io.hadron.operations.link;

import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** {@code hadron link status}. */
public final class LinkStatus {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private LinkStatus() {}

    /**
     * Returns a row for each partition of the link's mirrors. An empty name stands for all links.
     */
    public static List<MirrorPartition> of(Call call, String link) {
        return ClientTools.of(call.admin())
                .links()
                .status(link, List.of(), LinkCalls.Probe.LAST_SEEN)
                .stream()
                .map(MirrorPartition::of)
                .toList();
    }

    /**
     * Returns what a promotion would leave behind, for the links whose sources answer. Nobody can
     * ask a source that is gone. Only an admin gets any.
     */
    public static List<String> warnings(Call call, List<MirrorPartition> rows) {
        Deadline deadline = Deadline.after(PATIENCE);
        Map<String, Supplier<List<String>>> asked = new TreeMap<>();
        for (MirrorPartition row : rows) {
            if (row.sourceEnd() != null) {
                asked.computeIfAbsent(
                        row.link(), _ -> deadline.begin(() -> differences(call, row)));
            }
        }
        return collected(asked);
    }

    /**
     * Names the records that promoted topics have got in Kafka since. Only an admin gets any.
     *
     * @param only a link; empty = all
     */
    public static List<String> strays(Call call, String only) {
        Deadline deadline = Deadline.after(PATIENCE);
        Map<String, Supplier<List<String>>> asked = new TreeMap<>();
        for (String link : StrayRecords.links(call.admin())) {
            if (only.isEmpty() || only.equals(link)) {
                asked.put(
                        link,
                        deadline.begin(() ->
                                StrayRecords.find(call.admin(), link).stream()
                                        .map(StrayRecords::warning)
                                        .toList()));
            }
        }
        return collected(asked);
    }

    private static List<String> collected(Map<String, Supplier<List<String>>> asked) {
        List<String> warnings = new ArrayList<>();
        asked.forEach((link, answer) -> {
            try {
                answer.get().forEach(text -> warnings.add(link + ": " + text));
            } catch (OperationFailure e) {
                warnings.add(link + ": the source was not compared: " + e.text());
            } catch (HadronException e) {
                if (e.code() != ErrorCode.FORBIDDEN) {
                    warnings.add(link + ": the source was not compared: " + e.fault().message());
                }
            }
        });
        return warnings;
    }

    private static List<String> differences(Call call, MirrorPartition row) {
        LinkCalls links = ClientTools.of(call.admin()).links();
        // The source is asked first, since that refuses all callers but admins.
        if (row.fromKafka()) {
            return new KafkaTopics(links, row.link()).differences(all(call, row.link()));
        }
        LinkCalls.Survey source = links.source(row.link(), List.of());
        return SourceDifferences.of(all(call, row.link()), source).warnings();
    }

    private static ChosenMirrors all(Call call, String link) {
        return new ChosenMirrors(
                new Promotion.Order(link, List.of(), false, true),
                call.admin().get(ChosenMirrors.KINDS, "", ""));
    }
}
