package io.hadron.harness.campaign;

import io.hadron.simulation.Arguments;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code .ci/campaigns}. */
final class CampaignRequest {
    private static final Pattern BUDGET = Pattern.compile("([1-9][0-9]{0,5})([smh])");

    @Parameters List<String> names = new ArrayList<>();

    @Option(names = "--brief")
    boolean brief;

    @Option(names = "--core")
    boolean core;

    @Option(names = "--again")
    boolean again;

    @Option(names = "--list")
    boolean list;

    @Option(names = "--pages")
    boolean pages;

    Duration budget = ChronoUnit.FOREVER.getDuration();

    static CampaignRequest parse(String... words) {
        var request =
                Arguments.parse(new CampaignRequest(), words, "unknown option or missing value");
        if (request.core) {
            request.brief = true;
            request.names.addAll(CoreCampaigns.NAMES);
        }
        return request;
    }

    @Option(names = "--budget")
    void setBudget(String value) {
        if (!BUDGET.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "--budget takes a time such as 90m or 8h, not " + value);
        }
        budget = Duration.parse("PT" + value);
    }

    /** Returns the named campaigns and those of the named groups, or all if there is no name. */
    List<Campaign> choose(List<Campaign> all) {
        if (names.isEmpty()) {
            return all;
        }
        return names.stream().flatMap(name -> named(name, all).stream()).distinct().toList();
    }

    private static List<Campaign> named(String name, List<Campaign> all) {
        List<Campaign> found =
                all.stream()
                        .filter(each ->
                                name.equalsIgnoreCase(each.name())
                                        || name.equalsIgnoreCase(each.group().name()))
                        .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no campaign or group " + name + " (--list shows all)");
        }
        return found;
    }
}
