package io.hadron.worker.load;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hadron.client.Event;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.plugin.Context;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.StageFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Factories that tests pack into jars. */
public final class Samples {
    private Samples() {}

    /** Answers with the version of its jar, read before and after its work. */
    public static class Stamp implements StageFactory {
        @Override
        public String name() {
            return "stamp";
        }

        @Override
        public StageHandler open(Context context) throws IOException {
            String opened = version();
            return task -> {
                String text = String.valueOf(task.root().valueText());
                if (text.equals("hold")) {
                    Path gate = Files.createFile(context.filesFolder().resolve("gate"));
                    while (Files.exists(gate)) {
                        Thread.sleep(5);
                    }
                } else if (text.equals("leak")) {
                    throw new Fatal("wrong key " + context.secret("key"));
                }
                return StageOutcome.done().output("out", Event.record(text, opened + version()));
            };
        }

        private static String version() throws IOException {
            try (InputStream in =
                    Thread.currentThread().getContextClassLoader().getResourceAsStream("version")) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    public static final class Newer extends Stamp {
        @Override
        public int apiVersion() {
            return API_VERSION + 1;
        }
    }

    public static final class ComputedNewer extends Stamp {
        @Override
        public int apiVersion() {
            return name().length();
        }
    }

    public static final class Exploding extends Stamp {
        static {
            System.setProperty("samples.loaded", "yes");
        }

        public Exploding() {
            throw new IllegalStateException("no licence");
        }
    }

    public static final class Thin extends Stamp {
        @Override
        public String toString() {
            return new ObjectMapper().version().toString();
        }
    }

    static final class Hidden extends Stamp {}

    public static class Bucket implements SourceFactory {
        @Override
        public String name() {
            return "s3";
        }

        @Override
        public Source open(Context context) {
            throw new Fatal("no bucket");
        }
    }

    public static final class Shadow extends Bucket {
        @Override
        public String name() {
            return "directory";
        }
    }
}
