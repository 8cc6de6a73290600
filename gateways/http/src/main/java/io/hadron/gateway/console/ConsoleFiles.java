package io.hadron.gateway.console;

import io.hadron.gateway.route.ApiFailure;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Router;
import io.hadron.server.gateway.HttpExchange;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Answers the requests for {@code /} and for the paths below {@code /console}. */
public final class ConsoleFiles implements Router.Pages {
    private static final String PREFIX = "/console/";

    private @Nullable Site site;

    @Override
    public HttpAnswer<?> answer(HttpExchange exchange) throws IOException {
        if (!exchange.method().equals("GET") && !exchange.method().equals("HEAD")) {
            ApiFailure refusal =
                    new ApiFailure(
                            405,
                            "METHOD_NOT_ALLOWED",
                            "the console's files can only be read",
                            "the API is below /api/v1");
            return HttpAnswer.failure(refusal).header("Allow", "GET, HEAD");
        }
        String path = exchange.target().split("\\?", 2)[0];
        if (path.equals("/") || path.equals("/console")) {
            // A relative location keeps the prefix of a proxy.
            return HttpAnswer.redirect("console/");
        }
        Site loaded = site();
        StaticFile file =
                path.startsWith(PREFIX) ? loaded.find(path.substring(PREFIX.length())) : null;
        if (file == null) {
            throw new ApiFailure(
                    404, "NOT_FOUND", "the console has no such file", "open /console/");
        }
        return file.answer(exchange).header("Content-Security-Policy", loaded.policy());
    }

    /** A node that serves only programs never loads the files. */
    private synchronized Site site() throws IOException {
        if (site == null) {
            site = new Site();
        }
        return site;
    }
}
