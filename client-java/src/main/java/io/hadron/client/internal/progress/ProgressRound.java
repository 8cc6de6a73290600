package io.hadron.client.internal.progress;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.OlderNodeTexts;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressFindResponse;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.proto.wire.ProgressPlace;
import io.hadron.proto.wire.ProgressQuestion;
import io.hadron.proto.wire.ProgressReadRequest;
import io.hadron.proto.wire.ProgressReadResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** One read of progress, from all leaders at once. Runs on the event loop. */
final class ProgressRound {
    private final Lane lane;
    private final ProgressReadRequest scope;
    private final Map<Long, ProgressPlace> places = new LinkedHashMap<>();
    private final Map<Long, ProgressEntry> cursors = new HashMap<>();
    private final List<ProgressRow> rows = new ArrayList<>();
    private final Set<ProgressReading.Answer> answers = new LinkedHashSet<>();
    private final List<ProgressReading.Unread> problems = new ArrayList<>();
    private final Set<ProgressReading.Gap> gaps = new LinkedHashSet<>();
    private final List<String> hidden;

    ProgressRound(Lane lane, ProgressFindResponse found, ProgressReadRequest scope) {
        this.lane = lane;
        this.hidden = found.getHiddenList();
        found.getWarningsList().forEach(text -> gaps.add(new ProgressReading.Gap("", text)));
        found.getPlacesList().forEach(place -> places.put(place.getGroup(), place));
        List<Long> streams =
                places.values().stream()
                        .map(ProgressPlace::getStream)
                        .filter(id -> id != 0)
                        .distinct()
                        .toList();
        this.scope =
                scope.toBuilder()
                        .setSchemaVersion(found.getSchemaVersion())
                        .addAllKafkaStreams(streams)
                        .setVersion(found.getVersion())
                        .build();
    }

    CompletableFuture<ProgressReading> run() {
        Map<String, List<ProgressPlace>> byLeader =
                places.values().stream().collect(Collectors.groupingBy(ProgressPlace::getLeader));
        return CompletableFuture.allOf(
                        byLeader.values().stream()
                                .map(this::ask)
                                .toArray(CompletableFuture<?>[]::new))
                .thenApply(done ->
                        new ProgressReading(
                                rows, List.copyOf(answers), problems, List.copyOf(gaps), hidden));
    }

    private CompletableFuture<Void> ask(List<ProgressPlace> open) {
        if (open.isEmpty()) {
            return CompletableFuture.allOf();
        }
        return lane.node(open.get(0).getLeader())
                .thenCompose(connection ->
                        Calls.send(
                                connection,
                                Method.PROGRESS_READ,
                                request(open),
                                ProgressReadResponse.parser(),
                                lane.requestTimeout()))
                .thenApply(response -> take(open, response))
                .exceptionally(failure -> {
                    open.forEach(place -> unread(place, Calls.errorOf(failure)));
                    return List.of();
                })
                .thenCompose(this::ask);
    }

    private ProgressReadRequest request(List<ProgressPlace> open) {
        ProgressReadRequest.Builder request = scope.toBuilder();
        for (ProgressPlace place : open) {
            ProgressQuestion.Builder question =
                    ProgressQuestion.newBuilder().setGroup(place.getGroup());
            ProgressEntry last = cursors.get(place.getGroup());
            if (last != null) {
                question.setAfter(last.toBuilder().clearUnfinished().clearDetails());
            }
            if (place.getStream() == 0) {
                request.addCoordinators(question);
            } else {
                request.addPartitions(question);
            }
        }
        return request.build();
    }

    /** Returns the places that have further pages. */
    private List<ProgressPlace> take(List<ProgressPlace> asked, ProgressReadResponse response) {
        Map<Long, ProgressPage> pages = new HashMap<>();
        response.getPagesList().forEach(page -> pages.put(page.getGroup(), page));
        List<ProgressPlace> open = new ArrayList<>();
        for (ProgressPlace place : asked) {
            ProgressPage page = pages.get(place.getGroup());
            if (page == null) {
                unread(
                        place,
                        Failures.of(
                                ErrorCode.INTERNAL,
                                "node " + place.getLeader() + " has left out a partition"));
            } else if (page.hasFailure()) {
                unread(place, Failures.of(page.getFailure()));
            } else {
                take(place, page);
                if (page.getMore()) {
                    open.add(place);
                }
            }
        }
        return open;
    }

    private void take(ProgressPlace place, ProgressPage page) {
        answers.add(
                new ProgressReading.Answer(
                        page.getGroup(), page.getTerm(), place.getStream(), place.getPartition()));
        if (page.getConsumerLog() != 0) {
            answers.add(
                    new ProgressReading.Answer(
                            page.getConsumerLog(),
                            page.getConsumerTerm(),
                            0,
                            place.getPartition()));
        }
        for (int i = 0; i < page.getWarningsCount(); i++) {
            gaps.add(new ProgressReading.Gap(OlderNodeTexts.warned(page, i), page.getWarnings(i)));
        }
        for (ProgressEntry entry : page.getEntriesList()) {
            rows.add(new ProgressRow(entry));
            cursors.put(place.getGroup(), entry);
        }
    }

    private void unread(ProgressPlace place, HadronException cause) {
        problems.add(new ProgressReading.Unread(place.getStream(), place.getPartition(), cause));
    }
}
