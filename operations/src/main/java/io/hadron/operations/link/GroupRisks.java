package io.hadron.operations.link;

import io.hadron.client.HadronException;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.QualifiedName;
import io.hadron.operations.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says how many messages each group may repeat after a promotion. */
final class GroupRisks {
    private final Call call;
    private final PromotionCheck check;
    private final Map<String, List<GroupInfo>> groupsIn = new HashMap<>();

    GroupRisks(Call call, PromotionCheck check) {
        this.call = call;
        this.check = check;
    }

    List<PromotionResult.Group> rows() {
        List<PromotionResult.Group> groups = new ArrayList<>();
        check.chosen.groups.forEach((name, group) -> {
            String stream = group.stream();
            boolean fresh = check.risks.isSafe(stream);
            Long mayRepeat = fresh ? Long.valueOf(0) : unfinished(QualifiedName.parse(name));
            groups.add(new PromotionResult.Group(name, stream, fresh, mayRepeat));
        });
        KafkaRisks kafka = check.kafka;
        if (kafka != null) {
            // The offsets on a mirror that is behind are cut to its end.
            kafka.groups.stream()
                    .filter(group -> !group.fresh() || check.isCopied(group.stream()))
                    .forEach(groups::add);
        }
        check.chosen.streams.forEach((stream, mirror) -> {
            // A shortfall may skip records, and has its own warning.
            if (mirror.followsKafkaGroups() && !check.risks.isSafe(stream)) {
                groups.add(new PromotionResult.Group("kafka:*", stream, false, null));
            }
        });
        return groups;
    }

    /**
     * The source may have finished each message that is unfinished here. Returns null if their
     * number is unknown.
     */
    private @Nullable Long unfinished(QualifiedName group) {
        return groupsIn.computeIfAbsent(group.namespace().value(), this::groups).stream()
                .filter(info -> info.name().equals(group.name().value()) && info.isComplete())
                .findFirst()
                .map(GroupInfo::lag)
                .orElse(null);
    }

    private List<GroupInfo> groups(String namespace) {
        try {
            return call.admin().groups(namespace);
        } catch (HadronException e) {
            check.warn(
                    "the progress of the groups in "
                            + namespace
                            + " is unknown: "
                            + e.getMessage());
            return List.of();
        }
    }
}
