package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.JobCode;
import io.hadron.plugin.JobFactory;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;

/** Counts the lines that contain a text. */
public final class LineCount implements JobFactory {
    @Override
    public String name() {
        return "linecount";
    }

    @Override
    public JobCode open(Context context) {
        String wanted = context.config().text("with");
        return new JobCode() {
            @Override
            public byte[] run(InputStream in, Emitter out) {
                var reader = new BufferedReader(new InputStreamReader(in, UTF_8));
                long count = reader.lines().filter(line -> line.contains(wanted)).count();
                return Long.toString(count).getBytes(UTF_8);
            }

            @Override
            public byte[] collect(Iterable<byte[]> results) {
                long sum = 0;
                for (byte[] result : results) {
                    sum += Long.parseLong(new String(result, UTF_8));
                }
                return Long.toString(sum).getBytes(UTF_8);
            }
        };
    }
}
