package io.hadron.cli.session;

import io.hadron.core.model.DurationText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a time after which data is deleted. Unlike other durations, it needs its unit. */
public final class RetentionTime implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        Duration time;
        try {
            time = DurationText.parseRetention(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
        if (time.isZero()) {
            throw new TypeConversionException("it must be longer than 0");
        }
        return time;
    }
}
