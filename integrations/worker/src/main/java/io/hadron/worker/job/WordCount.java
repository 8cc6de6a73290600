package io.hadron.worker.job;

import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.JobCode;
import io.hadron.plugin.JobFactory;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** The built-in job {@code wordcount}. The setting {@code sleep} makes each task take longer. */
public final class WordCount implements JobFactory {
    @Override
    public String name() {
        return "wordcount";
    }

    @Override
    public JobCode open(Context context) {
        return new Counting(context.config().duration("sleep", Duration.ZERO));
    }

    record Counting(Duration sleep) implements JobCode {
        @Override
        public byte[] run(InputStream in, Emitter out) throws IOException, InterruptedException {
            Thread.sleep(sleep);
            WordTable table = new WordTable();
            new WordSplitter(table::add).split(in);
            return table.json();
        }

        @Override
        public byte[] collect(Iterable<byte[]> results) throws IOException {
            WordTable table = new WordTable();
            for (byte[] result : results) {
                table.addAll(result);
            }
            return table.json();
        }
    }
}
