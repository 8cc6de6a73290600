package io.hadron.bench.rabbitmq;

import com.rabbitmq.stream.Environment;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.Receiver;
import io.hadron.bench.load.Sender;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures RabbitMQ streams with their own client, with one stream for each partition. Loaded by
 * name.
 */
public final class RabbitDriver implements LoadDriver {
    private final LoadSpec spec;
    private final Environment environment;
    private final List<String> streams;

    public RabbitDriver(LoadSpec spec) {
        this.spec = spec;
        environment = Environment.builder().uri(spec.target().url()).build();
        streams =
                IntStream.range(0, spec.target().partitions())
                        .mapToObj(i -> spec.target().stream() + "-" + i)
                        .toList();
    }

    @Override
    public void createStream() {
        streams.forEach(name -> environment.streamCreator().stream(name).create());
    }

    @Override
    public Sender sender() {
        return new RabbitSender(environment, streams, spec);
    }

    @Override
    public Receiver groupReceiver(String group) {
        return new RabbitReceiver(environment, streams, group);
    }

    @Override
    public Receiver reader() {
        return new RabbitReceiver(environment, streams, null);
    }

    @Override
    public long unconfirmed(String group) {
        return -1;
    }

    /** Does nothing, since a group is only an offset in each stream. */
    @Override
    public void dropGroup(String group) {}

    @Override
    public void close() {
        environment.close();
    }
}
