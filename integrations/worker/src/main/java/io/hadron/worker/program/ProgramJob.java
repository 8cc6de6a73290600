package io.hadron.worker.program;

import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.JobCode;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code FILE run} for each task, and {@code FILE collect} with a file for each result. */
record ProgramJob(Launcher launcher) implements JobCode {
    private static final long MAX_RESULT_BYTES = 100L << 20;
    private static final Duration SIZE_CHECK = Duration.ofMillis(50);

    @Override
    public byte[] run(InputStream in, Emitter out) throws Exception {
        return call("run", in, List.of());
    }

    @Override
    public byte[] collect(Iterable<byte[]> results) throws Exception {
        return call("collect", InputStream.nullInputStream(), results);
    }

    private byte[] call(String verb, InputStream in, Iterable<byte[]> files) throws Exception {
        Path folder = launcher.workspace().newFolder();
        try {
            Path work = Files.createDirectory(folder.resolve("work"));
            List<String> arguments = new ArrayList<>(List.of(verb));
            for (byte[] content : files) {
                // Only short, relative names let 100,000 results fit on a command line.
                String name = "r" + arguments.size();
                Files.write(work.resolve(name), content);
                arguments.add(name);
            }
            return output(
                    launcher.builder(arguments).directory(work.toFile()),
                    in,
                    folder.resolve("output"));
        } finally {
            Workspace.delete(folder);
        }
    }

    private byte[] output(ProcessBuilder builder, InputStream in, Path file) throws Exception {
        try (ProgramCall call =
                launcher.call(
                        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile())),
                        in,
                        0)) {
            boolean ended;
            do {
                ended = call.endsWithin(SIZE_CHECK);
                if (Files.size(file) > MAX_RESULT_BYTES) {
                    throw new Fatal(
                            "The program's result is larger than 100 MiB. Store it elsewhere, and print its address.");
                }
            } while (!ended);
            return Files.readAllBytes(file);
        }
    }
}
