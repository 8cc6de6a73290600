package io.hadron.gateway.admin;

import io.hadron.client.admin.ObjectRef;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.plugin.PluginFile;
import io.hadron.operations.plugin.PluginOperations;
import io.hadron.operations.plugin.PluginRow;
import io.hadron.operations.plugin.PushResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The routes of {@code hadron plugin}. */
final class PluginRoutes {
    /** The body must fit the memory of the HTTP port. The command has no such limit. */
    private static final int MAX_BODY_BYTES = 20 << 20;

    /** Covers the check of a jar, and the buffers of the upload. */
    private static final int WORK_BYTES = 6 << 20;

    private PluginRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/plugins", "List the pushed plugins, with their versions.")
                        .command("plugin list")
                        .params(Param.NAMESPACE)
                        .listing()
                        .answersList(
                                PluginRow.class,
                                request ->
                                        HttpAnswer.json(
                                                PluginOperations.list(
                                                        request, request.get(Param.NAMESPACE)))),
                Route.put(
                                "/plugins/{namespace}/{name}",
                                "Store a jar or a program as the current version of a plugin.")
                        .command("plugin push")
                        .body(
                                "application/octet-stream",
                                "The file, up to 20 MiB. The command takes up to 256 MiB.")
                        .maxBody(MAX_BODY_BYTES)
                        .answers(PushResult.class, PluginRoutes::push));
    }

    private static HttpAnswer<PushResult> push(Request request) throws IOException {
        ObjectRef plugin =
                request.names()
                        .ref("Plugin", request.path("namespace") + "/" + request.path("name"));
        if (request.mediaType().startsWith("multipart/")
                || request.header("Content-Encoding") != null) {
            throw OperationFailure.usage(
                    "the body must be the file itself", "Send it with: curl -T FILE");
        }
        PluginOperations.checkPush(request, plugin);
        InputStream body = new ByteArrayInputStream(request.body());
        request.charge(WORK_BYTES);
        try (PluginFile file =
                PluginFile.copyOf(
                        body,
                        request.mediaType().equals("application/java-archive"),
                        request::say)) {
            return HttpAnswer.json(PluginOperations.push(request, plugin, file, _ -> {}));
        }
    }
}
