package io.hadron.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hadron.client.Codec;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.SampleTask;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.scheduling.annotation.Async;

class StageMethodTest {
    private static final SampleTask TASK = StageTask.of(Event.record("k", "7"));
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Fit bean = new Fit();

    @StageOutputs
    record Both(@StageOutput(name = "a") @Nullable String first, Optional<List<Event>> b) {}

    @StageOutputs
    record Twice(String a, @StageOutput(name = "a") String b) {}

    record Unmarked(@StageOutput String a) {}

    interface Unfit {
        CompletableFuture<String> future();

        @Async
        void detached();

        Object anything();

        Map<String, Event> map();

        Callable<String> lazy();

        void erased(List<String>[] lists);

        OptionalInt primitive();

        Outcome ofListener();

        Optional<Both> wrapped();

        Unmarked unmarked();

        Twice twice();

        @StageOutput(name = "a")
        void nothing();

        @StageOutput(type = "t")
        Event retyped();

        void twoEvents(String order, int index);

        void list(List<String> items);

        void delivery(Delivery delivery);

        void name(@StageInput("paid") String paid);

        void index(@StageIndex String index);

        void sources(@StageItem @StageIndex int item);
    }

    interface Join<T> {
        T join(@StageInput("s.list") List<? extends T> all);
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Car.class, name = "car"))
    interface Vehicle {}

    record Car(int seats) implements Vehicle {}

    record Box<T>(T value) {}

    static class Last<T> {
        Map<String, T> last(@StageInput("s.list") List<Box<? extends T>> all) {
            Collections.reverse(all);
            return Map.of("last", all.get(0).value());
        }
    }

    static class Fit implements Join<Integer> {
        final List<Object> calls = new ArrayList<>();

        @Override
        public Integer join(List<? extends Integer> all) {
            calls.add(all);
            return all.size();
        }

        void lenient(
                @StageInput("s.one") Optional<Integer> one,
                @StageInput("s.list") Optional<List<String>> list,
                @StageInput("s.one") @Nullable String text) {
            calls.add(one + " " + list + " " + text);
        }

        void strict(@StageInput("s.one") int one) {
            calls.add(one);
        }

        void item(@StageItem int item) {
            calls.add(item);
        }

        void undo(StageTask.Cause cause) {
            calls.add(cause);
        }

        List<byte[]> split(byte[] value, Message event) {
            calls.add(event);
            return List.of(value, value);
        }

        Both both(int number) {
            return number == 0
                    ? new Both(null, Optional.empty())
                    : new Both("x", Optional.of(List.of(Event.record("own", "y"))));
        }

        @SuppressWarnings("NullAway") // the mistake under test
        String careless() {
            return null;
        }

        StageOutcome outcome() {
            return StageOutcome.retryLater("busy");
        }

        void throwing(String event) {
            throw new IllegalArgumentException("of the method");
        }
    }

    private static StageMethod method(Object bean, Class<?> type, String name) {
        Method method =
                Arrays.stream(type.getDeclaredMethods())
                        .filter(each -> each.getName().equals(name) && !each.isBridge())
                        .findFirst()
                        .orElseThrow();
        return new StageMethod(
                new BeanMethod(bean, method, HadronStage.class),
                value -> Codec.json(value, MAPPER),
                text -> text);
    }

    private StageOutcome call(String name, StageTask task) throws Exception {
        return method(bean, Fit.class, name).handle(task);
    }

    private String postponement(String name, StageTask task) throws Exception {
        var outcome = (StageOutcome.RetryLater) call(name, task);
        assertThat(outcome.isLater()).isTrue();
        return outcome.reason();
    }

    /** Declares outputs of one letter: {@code a?} is optional, and {@code a*} a list. */
    private static SampleTask giving(SampleTask task, String outputs) {
        return task.declaredOutputs(
                Arrays.stream(outputs.split(" "))
                        .filter(each -> !each.isEmpty())
                        .map(each ->
                                new StageTask.Output(
                                        each.substring(0, 1),
                                        each.contains("?"),
                                        each.contains("*")))
                        .toList());
    }

    private static List<Event> events(String... values) {
        return Arrays.stream(values).map(value -> Event.record(null, value)).toList();
    }

    private static String text(Event event) {
        Message record = StageTask.of(event).root();
        return record.keyText() + "=" + record.valueText();
    }

    private static List<String> outputs(StageOutcome outcome) {
        StageOutcome.Done done = (StageOutcome.Done) outcome;
        List<String> all = new ArrayList<>();
        done.outputs().forEach((name, event) -> all.add(name + " " + text(event)));
        done.lists()
                .forEach((name, list) ->
                        all.add(name + " " + list.stream().map(StageMethodTest::text).toList()));
        return all;
    }

    @ParameterizedTest
    @CsvSource({
        "future, Wait for its result",
        "detached, Remove @Async",
        "anything, cannot convert the type",
        "lazy, cannot convert the type",
        "erased, cannot convert the type",
        "map, cannot convert the type",
        "primitive, cannot convert the type",
        "ofListener, cannot write Outcome",
        "wrapped, cannot write Both",
        "unmarked, Mark the record",
        "twice, the output a twice",
        "nothing, cannot have @StageOutput",
        "retyped, use Event.ofType",
        "twoEvents, two parameters for the event",
        "list, Add @StageInput",
        "delivery, Take a Message",
        "name, as stage.output",
        "index, Use an int",
        "sources, two sources"
    })
    void aWrongSignatureIsRefusedByName(String name, String advice) {
        Object unfit = new ProxyFactory(new Class<?>[] {Unfit.class}).getProxy();
        assertThatThrownBy(() -> method(unfit, Unfit.class, name))
                .hasMessageContainingAll("@HadronStage", "Unfit." + name + "(", advice);
    }

    @ParameterizedTest
    @CsvSource({
        "split, '', return void",
        "split, a* b, return a record with @StageOutputs",
        "split, a, the output a as a single value",
        "join, a*, the output a as a List",
        "strict, a, must return the output a",
        "lenient, '', the dependencies are []",
        "item, '', has no 'each'",
        "undo, '', has no 'onFailure'"
    })
    void aMethodThatDoesNotFitItsStageIsNotCalled(String name, String outputs, String reason)
            throws Exception {
        assertThat(postponement(name, giving(TASK, outputs))).contains("Fit." + name, reason);
        assertThat(bean.calls).isEmpty();
    }

    @Test
    void listsAndSingleInputsAreNotConfused() throws Exception {
        assertThat(postponement("strict", TASK.inputList("s.one", events("1"))))
                .contains("s.one as a List");
        assertThat(
                        postponement(
                                "join",
                                giving(TASK, "a").input("s.list", Event.record(null, "[1]"))))
                .contains("s.list as a single value");
    }

    @Test
    void onlyAnOptionalOrNullableParameterTakesAnAbsentInput() throws Exception {
        StageTask lacking = TASK.absentInput("s.one").absentInput("s.list");

        call("lenient", lacking);
        call("lenient", TASK.input("s.one", Event.record(null, "1")).inputList("s.list", events()));
        assertThat(postponement("strict", lacking)).contains("as an Optional");
        assertThat(bean.calls)
                .containsExactly(
                        "Optional.empty Optional.empty null", "Optional[1] Optional[[]] 1");
    }

    @Test
    void aGenericInterfaceBehindAProxyGivesAnnotationsAndTypes() throws Exception {
        Object proxy = new ProxyFactory(bean).getProxy();
        StageTask task = giving(TASK, "a").inputList("s.list", events("4", "5"));
        for (Class<?> declaring : List.of(Fit.class, Join.class)) {
            assertThat(outputs(method(proxy, declaring, "join").handle(task)))
                    .containsExactly("a k=2");
        }
        assertThat(bean.calls).containsOnly(List.of(4, 5));
    }

    @Test
    void resultsBecomeOutputs() throws Exception {
        assertThat(outputs(call("split", giving(TASK, "a*")))).containsExactly("a [k=7, k=7]");
        assertThat(outputs(call("both", giving(TASK, "a? b?*"))))
                .containsExactly("a k=x", "b [own=y]");
        assertThat(outputs(call("both", giving(StageTask.of(Event.record("k", "0")), "a? b?*"))))
                .isEmpty();
        assertThat(call("outcome", giving(TASK, "a"))).isEqualTo(StageOutcome.retryLater("busy"));
    }

    @Test
    void aListIntoACompactedStreamDoesNotGetTheKeyOfItsInstance() throws Exception {
        StageTask plain = giving(TASK, "a*");
        StageTask compacted =
                (StageTask)
                        Proxy.newProxyInstance(
                                StageTask.class.getClassLoader(),
                                new Class<?>[] {StageTask.class},
                                (self, method, arguments) ->
                                        method.getName().equals("needsOwnKeys")
                                                ? Boolean.TRUE
                                                : method.invoke(plain, arguments));

        assertThat(outputs(call("split", compacted))).containsExactly("a [null=7, null=7]");
    }

    @Test
    void anAccidentalNullChoosesNoBranch() throws Exception {
        assertThat(call("careless", giving(TASK, "a?")))
                .isEqualTo(StageOutcome.unusable("Fit.careless returned null for a"));
    }

    @Test
    void genericValuesKeepTheirTypeArguments() throws Exception {
        String car = "{\"@type\":\"car\",\"seats\":2}";
        StageTask task =
                giving(TASK, "a").inputList("s.list", events("{}", "{\"value\":" + car + "}"));

        assertThat(outputs(method(new Last<Vehicle>() {}, Last.class, "last").handle(task)))
                .containsExactly("a k={\"last\":" + car + "}");
    }

    @Test
    void anUnreadableRecordFailsOnlyTheAttempt() {
        assertThatThrownBy(
                        () -> call("join", giving(TASK, "a").inputList("s.list", events("1", "x"))))
                .hasMessageContaining("s.list[1] cannot be read as Integer");
        assertThatThrownBy(() -> call("item", TASK.item(0, Event.tombstone("k"))))
                .hasMessageContaining("@Nullable");
        assertThat(bean.calls).isEmpty();
        assertThatThrownBy(() -> call("throwing", TASK)).hasMessage("of the method");
    }
}
