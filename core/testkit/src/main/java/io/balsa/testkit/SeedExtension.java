package io.balsa.testkit;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.TestWatcher;

/** The extension of JUnit for {@link UnderFaults}. */
final class SeedExtension implements TestTemplateInvocationContextProvider {
    static final String RUNS = "balsa.runs";

    @Override
    public boolean supportsTestTemplate(final ExtensionContext context) {
        return context.getRequiredTestMethod().isAnnotationPresent(UnderFaults.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(final ExtensionContext context) {
        final int runs = context.getConfigurationParameter(RUNS)
                .map(SeedExtension::parseRuns)
                .orElse(context.getRequiredTestMethod()
                        .getAnnotation(UnderFaults.class)
                        .runs());
        final AtomicBoolean hasFailed = new AtomicBoolean();
        return LongStream.rangeClosed(1, Simulated.checkedRuns(runs)).mapToObj(seed -> new Run(seed, hasFailed));
    }

    private static int parseRuns(final String text) {
        try {
            return Integer.parseInt(text.strip());
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException("not a number of runs: " + RUNS + "=" + text + "; write 1 or more", e);
        }
    }

    /**
     * One call of the test method.
     *
     * @param hasFailed whether any run of the method has failed
     */
    private record Run(long seed, AtomicBoolean hasFailed)
            implements TestTemplateInvocationContext, ParameterResolver, ExecutionCondition, TestWatcher {
        @Override
        public String getDisplayName(final int invocationIndex) {
            return "seed " + seed;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context) {
            return parameter.getIndex() == 0
                    && parameter.getParameter().getType() == long.class
                    && parameter.getDeclaringExecutable().isAnnotationPresent(UnderFaults.class);
        }

        @Override
        public Long resolveParameter(final ParameterContext parameter, final ExtensionContext context) {
            return seed;
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(final ExtensionContext context) {
            return hasFailed.get()
                    ? ConditionEvaluationResult.disabled("an earlier run has failed")
                    : ConditionEvaluationResult.enabled("no run has failed");
        }

        @Override
        public void testFailed(final ExtensionContext context, final @Nullable Throwable cause) {
            hasFailed.set(true);
        }
    }
}
