package io.hadron.client.internal.admin;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import io.hadron.proto.wire.SurveyResponse;
import io.hadron.proto.wire.SurveyedPipeline;
import io.hadron.proto.wire.SurveyedTerm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The current metadata of a cluster, as far as a backup depends on them.
 *
 * @param leaders the leader of each control group
 * @param controllers the control groups that a cut holds
 * @param featureLevel 0 if the node does not know level 14
 * @param leaderless the partitions that lack a leader, such as {@code shop/orders/0}
 */
public record BackupSurvey(
        String cluster,
        Schema schema,
        List<ChosenStream> streams,
        Map<Long, Leader> leaders,
        List<Long> controllers,
        List<ObjectInfo> documents,
        int featureLevel,
        boolean hasCredentials,
        List<String> leaderless) {

    /**
     * A stream to save.
     *
     * @param groups the control group of each partition
     */
    public record ChosenStream(
            String name,
            long id,
            int maxRecordBytes,
            List<Long> groups,
            List<Pipeline> pipelines) {}

    /** A pipeline that reads a stream, with its name within the namespace. */
    public record Pipeline(long id, String name) {}

    /**
     * The objects that a cut depends on, by id.
     *
     * @param sharedStreams the streams that have no owner
     */
    public record Schema(long version, Map<Long, Long> revisions, List<Long> sharedStreams) {}

    public record Leader(String node, long term) {}

    static BackupSurvey of(SurveyResponse response, List<ObjectInfo> documents) {
        Map<Long, Leader> leaders = new HashMap<>();
        List<Long> controllers = new ArrayList<>();
        for (SurveyedTerm term : response.getTermsList()) {
            leaders.put(term.getGroup(), new Leader(term.getLeader(), term.getTerm()));
            if (term.getDecidesCommits()) {
                controllers.add(term.getGroup());
            }
        }
        Map<Long, List<Pipeline>> readers = new HashMap<>();
        for (SurveyedPipeline pipeline : response.getPipelinesList()) {
            readers.computeIfAbsent(pipeline.getInput(), input -> new ArrayList<>())
                    .add(new Pipeline(pipeline.getId(), pipeline.getName()));
        }
        List<ChosenStream> streams =
                response.getMetadata().getStreamsList().stream()
                        .map(info -> stream(info, readers.getOrDefault(info.getId(), List.of())))
                        .toList();
        return new BackupSurvey(
                response.getClusterId(),
                new Schema(
                        response.getSchemaVersion(),
                        response.getRevisionsMap(),
                        response.getSharedStreamsList()),
                streams,
                leaders,
                controllers,
                documents,
                response.getFeatureLevel(),
                response.getHasCredentials(),
                response.getLeaderlessList());
    }

    private static ChosenStream stream(StreamInfo info, List<Pipeline> pipelines) {
        return new ChosenStream(
                info.getNamespace() + "/" + info.getName(),
                info.getId(),
                info.getMaxRecordBytes(),
                info.getPartitionsList().stream().map(PartitionInfo::getGroup).toList(),
                pipelines);
    }

    public Leader leader(long group) {
        return Objects.requireNonNull(leaders.get(group));
    }
}
