package io.hadron.server.config;

import java.nio.file.Path;

/** This node's part in links to other clusters. */
public record LinksConfig(
        @Setting(
                        value = "",
                        doc =
                                "Directory with a folder for the credentials of each link, with the files token and ca.pem.")
                Path directory) {}
