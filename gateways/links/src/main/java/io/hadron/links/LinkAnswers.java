package io.hadron.links;

import io.hadron.client.HadronException;
import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.links.kafka.KafkaProblem;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.FollowerStatus;
import io.hadron.proto.wire.LinkNodeRequest;
import io.hadron.proto.wire.LinkProbe;
import io.hadron.proto.wire.LinkSourceRequest;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.proto.wire.LinkStatusRequest;
import io.hadron.proto.wire.LinkStatusResponse;
import io.hadron.proto.wire.MirrorStatus;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.link.LinkDesk;
import io.hadron.server.link.LinkHost;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Answers the requests about links, on their virtual threads. */
record LinkAnswers(LinkHost host, NodeLinks links) implements LinkDesk {
    @Override
    public LinkStatusResponse status(LinkStatusRequest request, Guard guard) throws RequestFailure {
        if (request.getProbe() == LinkProbe.UNRECOGNIZED) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, "the probe is unknown");
        }
        MetadataView view = host.metadata();
        String link = request.getLink().isEmpty() ? "" : link(view, request.getLink()).name();
        Set<String> names = new TreeSet<>(request.getStreamsList());
        List<Mirror> mirrors =
                Mirror.all(view).stream()
                        .filter(mirror -> link.isEmpty() || mirror.link().equals(link))
                        .filter(mirror -> names.isEmpty() || names.contains(mirror.name()))
                        .filter(mirror -> guard.shows(mirror.stream()))
                        .sorted(Comparator.comparing(Mirror::name))
                        .toList();
        mirrors.forEach(mirror -> names.remove(mirror.name()));
        if (!names.isEmpty()) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.INVALID_REQUEST,
                                    Names.quoted(names.iterator().next())
                                            + " is no mirror of "
                                            + (link.isEmpty() ? "a link" : "the link " + link))
                            .setAdvice("hadron link status lists the mirrors.")
                            .build());
        }
        LinkStatusResponse.Builder status =
                new StatusRound(host, this, view, request.getProbe()).ask(mirrors).toBuilder();
        for (MirrorStatus.Builder row : status.getPartitionsBuilderList()) {
            if (row.getPipelinesCount() > 0
                    && request.getProbe() == LinkProbe.SOURCE_AND_PROGRESS
                    && !request.getKnowsPipelines()) {
                StatusRows.troubled(
                        row, "this command is too old to check following pipelines: update it");
            }
            hidePipelines(row, view, guard);
        }
        return status.build();
    }

    private static void hidePipelines(MirrorStatus.Builder row, MetadataView view, Guard guard) {
        List<FollowerStatus> all = List.copyOf(row.getPipelinesList());
        row.clearPipelines();
        for (FollowerStatus each : all) {
            PipelineInfo pipeline =
                    view.pipeline(
                            QualifiedName.parse(row.getStream())
                                    .sibling(new ObjectName(each.getName())));
            if (pipeline != null && guard.shows(pipeline)) {
                row.addPipelines(each);
            }
        }
    }

    @Override
    public LinkStatusResponse led(LinkNodeRequest request) {
        if (!links.isRunning()) {
            return LinkStatusResponse.getDefaultInstance();
        }
        List<CompletableFuture<List<MirrorStatus>>> answers =
                links.thread.ask(() ->
                        links.find(request.getGroupsList()).entrySet().stream()
                                .map(led -> rows(led.getKey(), led.getValue(), request.getProbe()))
                                .toList());
        LinkStatusResponse.Builder all = LinkStatusResponse.newBuilder();
        answers.forEach(rows -> all.addAllPartitions(rows.join()));
        return all.build();
    }

    /** Link thread only. */
    private CompletableFuture<List<MirrorStatus>> rows(
            RunningLink link, List<PartitionCopy> copies, LinkProbe probe) {
        if (probe != LinkProbe.LAST_SEEN) {
            return LinkThread.aside(() ->
                    new SourceProbe(links.thread, link, copies)
                            .run(probe == LinkProbe.SOURCE_AND_PROGRESS));
        }
        return CompletableFuture.completedFuture(copies.stream().map(link::lastSeen).toList());
    }

    @Override
    public LinkSourceResponse source(MetadataView view, LinkSourceRequest request)
            throws RequestFailure {
        LinkInfo link = link(view, request.getLink());
        try (Source source = Source.of(host, link)) {
            return source.answer(view, request);
        } catch (HadronException | KafkaProblem | CompletionException e) {
            // The source's own code would make the caller doubt its own token.
            Barred why = SourceErrors.of(e);
            ErrorCode code =
                    why.state() == CopyState.REFUSED
                            ? ErrorCode.INVALID_REQUEST
                            : ErrorCode.UNAVAILABLE;
            throw new RequestFailure(
                    Failures.builder(
                                    code,
                                    "the link "
                                            + link.name()
                                            + " is "
                                            + why.state().word()
                                            + ": node "
                                            + host.self()
                                            + ": "
                                            + why.problem())
                            .setAdvice(
                                    "Check the source, the link's url, and the files "
                                            + (link.spec().isKafka()
                                                    ? "username, password"
                                                    : "token")
                                            + " and ca.pem on each node.")
                            .build());
        }
    }

    private static LinkInfo link(MetadataView view, String name) throws RequestFailure {
        LinkInfo link = view.link(name);
        if (link == null) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.UNKNOWN_OBJECT,
                                    "there is no link " + Names.quoted(name))
                            .setAdvice("hadron get links lists the links.")
                            .build());
        }
        return link;
    }
}
