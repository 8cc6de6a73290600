package io.hadron.client.internal.admin;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Connection;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.EndOfPartition;
import io.hadron.proto.wire.EndsRequest;
import io.hadron.proto.wire.EndsResponse;
import io.hadron.proto.wire.HoldRequest;
import io.hadron.proto.wire.HoldResponse;
import io.hadron.proto.wire.SurveyRequest;
import io.hadron.proto.wire.SurveyResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The requests for the cut of a backup. All calls block. Only a survey is retried: the other calls
 * ask each of its leaders once, side by side.
 */
public final class BackupCalls {
    /** A frozen node must not use up the whole request timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * The log of a partition.
     *
     * @param open the open intents, as pairs of first offset and length
     * @param marks the clean, common, due and purge mark
     */
    public record End(
            long term,
            long lowMark,
            long end,
            List<Long> open,
            long passEnd,
            List<Long> marks,
            long start) {}

    private final BlockingCalls calls;
    private final Lane lane;

    public BackupCalls(Lane lane) {
        this.calls = new BlockingCalls(lane);
        this.lane = lane;
    }

    /**
     * Waits until all control groups of the backup have leaders. Documents of objects that are
     * created between two pages are left out.
     *
     * @param streams empty = all
     */
    public BackupSurvey survey(List<String> streams, boolean withDocuments) {
        return survey(about(streams).setDocuments(withDocuments));
    }

    /** Returns all documents, page by page, and waits for no leader. */
    public List<ObjectInfo> documents() {
        return survey(about(List.of()).setDocuments(true).setForCheck(true)).documents();
    }

    private static SurveyRequest.Builder about(List<String> streams) {
        return SurveyRequest.newBuilder().setConnectors(true).addAllStreams(streams);
    }

    private BackupSurvey survey(SurveyRequest.Builder request) {
        SurveyResponse first = page(request.build());
        List<ObjectInfo> documents = new ArrayList<>();
        for (SurveyResponse page = first; ; page = page(request.setForCheck(true).build())) {
            for (var document : page.getDocumentsList()) {
                request.setAfterDocument(document.getId());
                if (document.getId() < first.getNextId()) {
                    documents.add(FromWire.object(document));
                }
            }
            if (!page.getMoreDocuments()) {
                return BackupSurvey.of(first, documents);
            }
        }
    }

    /** Returns a survey without documents, and waits for no leader. */
    public BackupSurvey surveyForCheck(List<String> streams) {
        SurveyRequest request = about(streams).setForCheck(true).build();
        return BackupSurvey.of(page(request), List.of());
    }

    private SurveyResponse page(SurveyRequest request) {
        return calls.await(() ->
                lane.call(Method.BACKUP_SURVEY, request, SurveyResponse.parser())
                        .thenApply(page -> {
                            lane.learn(page.getMetadata());
                            return page;
                        }));
    }

    /**
     * Stops new commits and dead letters, and waits until the earlier ones are applied. Returns the
     * term of each controller.
     */
    public Map<Long, Long> hold(BackupSurvey survey, long holder) {
        return atControllers(Method.BACKUP_HOLD, survey, holder);
    }

    /** Ends a hold, and fails if it has expired. Returns the term of each controller. */
    public Map<Long, Long> release(BackupSurvey survey, long holder) {
        return atControllers(Method.BACKUP_RELEASE, survey, holder);
    }

    private Map<Long, Long> atControllers(Method method, BackupSurvey survey, long holder) {
        Map<Long, Long> terms = new HashMap<>();
        eachNode(
                survey,
                survey.controllers(),
                (node, groups) -> {
                    HoldRequest request =
                            HoldRequest.newBuilder().setHolder(holder).addAllGroups(groups).build();
                    return Calls.send(node, method, request, HoldResponse.parser(), TIMEOUT)
                            .thenAccept(answer -> {
                                for (int i = 0; i < groups.size(); i++) {
                                    terms.put(groups.get(i), answer.getTerms(i));
                                }
                            });
                });
        return terms;
    }

    /** Returns the ends of the partitions with these control groups. */
    public Map<Long, End> ends(BackupSurvey survey, List<Long> partitions) {
        Map<Long, End> ends = new HashMap<>();
        eachNode(survey, partitions, (node, groups) -> readEnds(node, groups, ends));
        return ends;
    }

    private static CompletableFuture<Void> readEnds(
            Connection node, List<Long> groups, Map<Long, End> ends) {
        if (groups.isEmpty()) {
            return CompletableFuture.allOf();
        }
        EndsRequest request = EndsRequest.newBuilder().addAllGroups(groups).build();
        return Calls.send(node, Method.BACKUP_ENDS, request, EndsResponse.parser(), TIMEOUT)
                .thenCompose(page -> {
                    page.getPartitionsList().forEach(end -> ends.put(end.getGroup(), end(end)));
                    return readEnds(
                            node, groups.subList(page.getPartitionsCount(), groups.size()), ends);
                });
    }

    private static End end(EndOfPartition end) {
        return new End(
                end.getTerm(),
                end.getLowMark(),
                end.getEnd(),
                end.getOpenList(),
                end.getPassEnd(),
                List.of(
                        end.getCleanMark(),
                        end.getCommonMark(),
                        end.getDueMark(),
                        end.getPurgeMark()),
                end.getStart());
    }

    private void eachNode(
            BackupSurvey survey,
            List<Long> groups,
            BiFunction<Connection, List<Long>, CompletableFuture<Void>> question) {
        Map<String, List<Long>> byNode =
                groups.stream()
                        .collect(Collectors.groupingBy(group -> survey.leader(group).node()));
        calls.await(() ->
                CompletableFuture.allOf(
                        byNode.entrySet().stream()
                                .map(led ->
                                        lane.node(led.getKey())
                                                .thenCompose(node ->
                                                        question.apply(node, led.getValue())))
                                .toArray(CompletableFuture<?>[]::new)));
    }
}
