package io.hadron.gateway.admin;

import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.KafkaGroupAdmin;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.core.model.Names;
import io.hadron.gateway.insight.Polls;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Call;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.Report;
import io.hadron.operations.data.Starts;
import io.hadron.operations.group.CancelledMessage;
import io.hadron.operations.group.DelayedRow;
import io.hadron.operations.group.DeletedGroup;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.group.GroupOperations;
import io.hadron.operations.group.GroupRow;
import io.hadron.operations.group.KafkaGroups;
import io.hadron.operations.group.MessageExplanation;
import io.hadron.operations.group.MovedGroup;
import io.hadron.operations.group.SeekPreview;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The routes of {@code hadron group} and {@code hadron explain}. */
final class GroupRoutes {
    private static final String GROUP = "/groups/{namespace}/{name}";
    private static final Pattern PLACE = Pattern.compile("([0-9]{1,5})/([0-9]{1,18})");

    private static final Param<Integer> LIMIT =
            Param.integer("limit", 1, 20_000, "At most this many.").orElse("10000");
    private static final Param<Integer> PARTITION =
            Param.integer("partition", 0, Integer.MAX_VALUE, "The partition of the message.")
                    .required();
    private static final Param<Long> OFFSET =
            Param.number("offset", 0, Long.MAX_VALUE, "The offset of the message.").required();
    private static final Param<String> TO =
            Param.text("to", "first, latest, an offset or a time; 15m is fifteen minutes ago.")
                    .required();
    private static final Param<Integer> ONLY =
            Param.integer("partition", 0, Integer.MAX_VALUE, "Only in this partition.");
    private static final Param<String> ONLY_STREAM =
            Param.text("stream", "Only in this stream of a group kafka:ID.");
    private static final Param<Boolean> DROP_DELAYED =
            Param.flag("dropDelayed", "Also skip the delayed messages before the position.");
    private static final Param<Boolean> ALLOW_DATA_LOSS =
            Param.flag("allowDataLoss", "Also its own dead letters that nobody has redriven.");
    private static final Param<MatchResult> MESSAGE =
            Param.of("message", "PARTITION/OFFSET, such as 0/42.", GroupRoutes::place).required();

    private static final Param<String> STREAM =
            Param.text("stream", "Only the groups of this stream, such as shop/orders.");

    private GroupRoutes() {}

    static List<Route> routes(Polls polls) {
        return List.of(
                Route.get("/groups", "List consumer groups.")
                        .command("group list")
                        .params(Param.NAMESPACE, STREAM)
                        .listing()
                        .answersList(
                                GroupRow.class,
                                request -> polls.figures(request, _ -> list(request))),
                Route.get(GROUP, "Show a group, partition by partition.")
                        .command("group describe")
                        .listing()
                        .answers(GroupDetails.class, GroupRoutes::describe),
                Route.get(GROUP + "/delayed", "List the delayed messages of a group.")
                        .command("group delayed")
                        .params(LIMIT)
                        .listing()
                        .answersList(DelayedRow.class, GroupRoutes::delayed),
                Route.get(GROUP + "/explain", "Explain the state of a message in a group.")
                        .command("explain")
                        .params(PARTITION, OFFSET)
                        .answers(MessageExplanation.class, GroupRoutes::explain),
                Route.post(GROUP + "/pause", "Stop deliveries to a group.")
                        .command("group pause")
                        .answers(GroupDetails.class, ofGroup(GroupOperations::pause)),
                Route.post(GROUP + "/resume", "Resume deliveries after a pause.")
                        .command("group resume")
                        .answers(GroupDetails.class, ofGroup(GroupOperations::resume)),
                Route.get(GROUP + "/seek", "Tell the lag that a seek would leave.")
                        .params(TO, ONLY, ONLY_STREAM)
                        .answers(SeekPreview.class, GroupRoutes::previewSeek),
                Route.post(GROUP + "/seek", "Move a group to another position.")
                        .command("group seek")
                        .params(TO, ONLY, ONLY_STREAM, DROP_DELAYED)
                        .answers(MovedGroup.class, GroupRoutes::seek),
                Route.post(GROUP + "/cancel", "Finish a delayed message without delivering it.")
                        .command("group delayed")
                        .params(MESSAGE)
                        .answers(CancelledMessage.class, GroupRoutes::cancel),
                Route.delete(GROUP, "Delete a group and its position.")
                        .command("group delete")
                        .params(ALLOW_DATA_LOSS, ObjectRoutes.TAKE_OVER)
                        .answers(DeletedGroup.class, GroupRoutes::delete));
    }

    private static Route.Answering<GroupDetails> ofGroup(
            BiFunction<Call, String, Report<GroupDetails>> operation) {
        return request -> HttpAnswer.report(operation.apply(request, request.group()));
    }

    private static Report<List<GroupRow>> list(Request request) {
        String stream = request.find(STREAM);
        String namespace = request.get(Param.NAMESPACE);
        ObjectNames names =
                namespace.isEmpty() ? request.names() : new ObjectNames(() -> namespace, namespace);
        return stream == null
                ? GroupOperations.list(request, namespace)
                : GroupOperations.listOf(request, names.ref("Stream", stream));
    }

    private static @Nullable KafkaGroupName kafkaGroup(Request request) {
        return request.names().kafkaGroup(request.path("namespace") + "/" + request.path("name"));
    }

    private static KafkaGroupAdmin.Move move(Request request, KafkaGroupName group, StartAt start) {
        return KafkaGroups.move(group, start, request.find(ONLY_STREAM), request.find(ONLY));
    }

    private static HttpAnswer<GroupDetails> describe(Request request) {
        KafkaGroupName kafka = kafkaGroup(request);
        return HttpAnswer.report(
                kafka == null
                        ? GroupOperations.describe(request, request.group())
                        : KafkaGroups.describe(request, kafka));
    }

    private static HttpAnswer<List<DelayedRow>> delayed(Request request) {
        return HttpAnswer.report(
                GroupOperations.delayed(request, request.group(), request.get(LIMIT)));
    }

    private static HttpAnswer<MessageExplanation> explain(Request request) {
        GroupInfo group = request.admin().group(request.group());
        String stream = group.namespace() + "/" + group.stream();
        return HttpAnswer.json(
                GroupOperations.explain(
                        request,
                        request.group(),
                        stream,
                        request.get(PARTITION),
                        request.get(OFFSET)));
    }

    private static HttpAnswer<SeekPreview> previewSeek(Request request) {
        StartAt start = Starts.parse(request, TO.name(), request.get(TO));
        KafkaGroupName kafka = kafkaGroup(request);
        if (kafka != null) {
            return HttpAnswer.report(
                    KafkaGroups.previewSeek(request, kafka, move(request, kafka, start)));
        }
        KafkaGroups.requireNoStream(request.find(ONLY_STREAM));
        return HttpAnswer.report(
                GroupOperations.previewSeek(request, request.group(), start, request.find(ONLY)));
    }

    private static HttpAnswer<MovedGroup> seek(Request request) {
        StartAt start = Starts.parse(request, TO.name(), request.get(TO));
        KafkaGroupName kafka = kafkaGroup(request);
        if (kafka != null) {
            return HttpAnswer.report(KafkaGroups.seek(request, kafka, move(request, kafka, start)));
        }
        KafkaGroups.requireNoStream(request.find(ONLY_STREAM));
        return HttpAnswer.report(
                GroupOperations.seek(
                        request,
                        request.group(),
                        start,
                        request.find(ONLY),
                        request.get(DROP_DELAYED)));
    }

    private static HttpAnswer<CancelledMessage> cancel(Request request) {
        MatchResult place = request.get(MESSAGE);
        return HttpAnswer.json(
                GroupOperations.cancelDelayed(
                        request,
                        request.group(),
                        Integer.parseInt(place.group(1)),
                        Long.parseLong(place.group(2))));
    }

    private static HttpAnswer<DeletedGroup> delete(Request request) {
        KafkaGroupName kafka = kafkaGroup(request);
        if (kafka != null) {
            return HttpAnswer.json(KafkaGroups.delete(request, kafka, () -> {}));
        }
        ObjectRef ref = request.names().ref("Group", request.group());
        return HttpAnswer.json(
                GroupOperations.delete(
                        request,
                        ref,
                        request.get(ALLOW_DATA_LOSS),
                        request.get(ObjectRoutes.TAKE_OVER),
                        () -> {}));
    }

    private static MatchResult place(String text) {
        Matcher place = PLACE.matcher(text);
        if (!place.matches()) {
            throw new IllegalArgumentException(Names.quoted(text) + " is not a message");
        }
        return place;
    }
}
