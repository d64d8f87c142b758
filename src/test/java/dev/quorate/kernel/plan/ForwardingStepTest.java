package dev.quorate.kernel.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ForwardingStepTest {

    private static final Map<Class<?>, Object> ANSWERS = Map.of(
            String.class,
            "text",
            StepLabel.class,
            new StepLabel("text", "text"),
            StepState.class,
            StepState.needed("why"),
            Optional.class,
            Optional.of("half"),
            List.class,
            List.of("note"),
            boolean.class,
            true,
            int.class,
            7);

    private final List<String> calls = new ArrayList<>();
    private final Step recording =
            (Step) Proxy.newProxyInstance(Step.class.getClassLoader(), new Class<?>[] {Step.class}, (_, method, _) -> {
                calls.add(method.getName());
                return ANSWERS.get(method.getReturnType());
            });

    static Method[] methods() {
        return Step.class.getMethods();
    }

    @ParameterizedTest
    @MethodSource("methods")
    void forwardsEveryMethodOfAStep(Method method) throws Exception {
        ForwardingStep plain = () -> recording;
        Step built = new Deferred(
                "text", "text", StepState.unknownUntil("earlier", "too early"), () -> Optional.of(recording));
        built.inspect();

        for (Step wrapper : List.of(
                plain,
                built,
                new RememberingStep(recording),
                Deferred.until(recording, StepState.unknownUntil("earlier", "too early"), () -> true))) {
            calls.clear();

            assertThat(method.invoke(wrapper)).isEqualTo(ANSWERS.get(method.getReturnType()));
            if (method.getReturnType() != String.class && method.getReturnType() != StepLabel.class) {
                assertThat(calls).containsExactly(method.getName());
            }
        }
    }

    @Test
    void aStageKeepsItsBranchAndQuestionWhenItsStepsAreWrapped() {
        Stage wrapped = Stage.of(recording).inBranch("newcomers").asking("sure").map(RememberingStep::new);

        assertThat(wrapped.steps()).hasOnlyElementsOfType(RememberingStep.class);
        assertThat(wrapped.branch()).hasValue("newcomers");
        assertThat(wrapped.question()).hasValue(new Stage.Question("sure", false));
    }
}
