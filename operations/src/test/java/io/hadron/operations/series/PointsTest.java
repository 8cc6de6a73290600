package io.hadron.operations.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.Json;
import io.hadron.operations.LocalCall;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class PointsTest {
    private Points points = of("");

    private static Points of(String object) {
        return new Points(Subject.parse(LocalCall.NAMES, object), 10_000);
    }

    private void sample(int node, int second, int interval, String parts) throws Exception {
        points.add(
                Json.parse(
                        ("{'node':'" + node + "','intervalMs':" + interval + "000," + parts + "}")
                                .replace('\'', '"')),
                second * 1_000L,
                second == interval);
    }

    private String line(String name, int nowSecond) {
        return Json.tree(points.chart(1, nowSecond * 1_000L)).path("series").path(name).toString();
    }

    @Test
    void nodesThatSampleAtDifferentMomentsAddUpWithoutADropAtTheEnd() throws Exception {
        for (int second = 10; second <= 20; second += 10) {
            sample(1, second, 10, "'totals':{'recordsIn':100,'produceP99Micros':1500}");
            sample(2, second + 3, 10, "'totals':{'recordsIn':50,'produceP99Micros':4000}");
        }
        assertThat(line("recordsIn", 25)).isEqualTo("[15.0,15.0]");
        assertThat(line("p99Ms", 25)).isEqualTo("[4.0,4.0]");
        assertThat(line("lag", 25)).as("an older node lacks the field").isEqualTo("[null,null]");
    }

    @Test
    void aFirstSampleClaimsNothingAboutEarlierSteps() throws Exception {
        sample(1, 30, 30, "'totals':{'recordsIn':60,'diskUsedBytes':123456789}");
        assertThat(line("recordsIn", 30)).isEqualTo("[null,null,2.0]");
        assertThat(line("diskBytes", 30)).isEqualTo("[null,null,123456789]");
    }

    @Test
    void theFirstTrafficKeepsItsWeightInItsStep() throws Exception {
        sample(1, 5, 5, "'totals':{'recordsIn':20}");
        sample(1, 10, 5, "'totals':{'recordsIn':0}");
        assertThat(line("recordsIn", 10)).isEqualTo("[2.0]");
    }

    @Test
    void aStallAndAStoppedNodeAreGaps() throws Exception {
        points = of("Node/1");
        sample(1, 10, 10, "'totals':{'recordsIn':10,'lag':1}");
        sample(2, 20, 10, "'totals':{'recordsIn':10,'lag':9}");
        sample(1, 40, 30, "'totals':{'recordsIn':90,'lag':2}");
        assertThat(line("recordsIn", 40)).isEqualTo("[1.0,null,null,null]");
        assertThat(line("lag", 70)).isEqualTo("[1.0,null,null,2.0,null,null,null]");
    }

    @Test
    void aStreamWithoutARowIsIdleOnlyIfTheListProvesIt() throws Exception {
        points = of("Stream/orders");
        sample(1, 10, 10, "'streams':[]");
        sample(1, 20, 10, "'streams':" + Collections.nCopies(100, "{'recordsIn':0}"));
        sample(1, 30, 10, "'streams':" + Collections.nCopies(100, "{'recordsIn':5}"));
        sample(2, 30, 10, "'streams':[]");
        assertThat(line("recordsIn", 30)).isEqualTo("[0.0,0.0,null]");
        assertThat(line("diskBytes", 30)).isEqualTo("[0.0,null,null]");
    }
}
