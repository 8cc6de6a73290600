package io.hadron.client.internal.admin;

import io.hadron.client.Problem;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.OlderNodeTexts;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.GroupListRequest;
import io.hadron.proto.wire.GroupListResponse;
import io.hadron.proto.wire.KafkaGroupListRequest;
import io.hadron.proto.wire.SecurityRequest;
import io.hadron.proto.wire.SecurityResponse;
import java.util.List;
import java.util.Set;

/**
 * Calls of {@code Admin} with the causes behind their texts, for which its released records have no
 * place. They block.
 */
public final class CauseCalls {
    private static final Set<String> MISSING =
            Set.of("UNKNOWN_NAMESPACE", "UNKNOWN_STREAM", "UNKNOWN_OBJECT", "UNKNOWN_ROLE");

    private final Lane lane;
    private final BlockingCalls calls;

    public CauseCalls(Lane lane) {
        this.lane = lane;
        this.calls = new BlockingCalls(lane);
    }

    public ExplainedMessage explain(String stream, int partition, long offset, String group) {
        return ExplainedMessage.of(
                new StreamCalls(lane).askExplanation(stream, partition, offset, group));
    }

    /** Lists the groups of a namespace; empty = of all. */
    public SurveyedGroups groups(String namespace) {
        return new GroupCalls(lane).surveyed(namespace);
    }

    /** As {@link #groups}, with exactly one group. */
    public SurveyedGroups group(String name) {
        return new GroupCalls(lane).surveyedOne(name);
    }

    /** Lists the worst holds of a namespace; empty = of all. An older node names none. */
    public List<HeldRecords> holds(String namespace) {
        GroupListRequest request =
                GroupListRequest.newBuilder().setNamespace(namespace).setHolds(true).build();
        return calls
                .call(Method.GROUP_LIST, request, GroupListResponse.parser())
                .getHoldsList()
                .stream()
                .map(hold ->
                        new HeldRecords(
                                hold.getHolder(),
                                hold.getStream(),
                                hold.getHeld(),
                                hold.getLost(),
                                hold.getFollowing(),
                                hold.getLetters()))
                .toList();
    }

    /** Lists the streams of a namespace that may need a finding; empty = of all. */
    public List<ObjectInfo> hazardousStreams(String namespace) {
        GetRequest request =
                GetRequest.newBuilder()
                        .setKind("Stream")
                        .setNamespace(namespace)
                        .setHazardous(true)
                        .build();
        return calls.call(Method.GET, request, GetResponse.parser()).getObjectsList().stream()
                .map(FromWire::object)
                .toList();
    }

    /** Lists the first such configs of a namespace; empty = of all. An older node names none. */
    public List<IgnoredGroupConfig> ignoredGroupConfigs(String namespace) {
        return new KafkaGroupCalls(calls)
                        .page(
                                KafkaGroupListRequest.newBuilder()
                                        .setNamespace(namespace)
                                        .setIgnoredConfigs(true))
                        .getIgnoredConfigsList()
                        .stream()
                        .map(it ->
                                new IgnoredGroupConfig(
                                        it.getGroup(), it.getName(), it.getValue(), it.getReason()))
                        .toList();
    }

    public List<NodeWarnings> warnings() {
        SecurityResponse status =
                calls.call(
                        Method.SECURITY_STATUS,
                        SecurityRequest.getDefaultInstance(),
                        SecurityResponse.parser());
        return status.getNodesList().stream().map(NodeWarnings::of).toList();
    }

    /** Plans a change, and returns the problems that stay when the objects that it names exist. */
    public List<Problem> problemsBesideMissingObjects(ChangeSet changes) {
        ChangeResponse plan =
                calls.call(Method.PLAN, FromWire.request(changes), ChangeResponse.parser());
        return Failures.problems(
                plan.getProblemsList().stream()
                        .filter(problem -> !MISSING.contains(problem.getCode()))
                        .filter(problem -> !OlderNodeTexts.isAboutMissingObject(problem))
                        .toList());
    }
}
