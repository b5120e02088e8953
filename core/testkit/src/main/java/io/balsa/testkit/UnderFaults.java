package io.balsa.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test of JUnit 5 or 6 once for each seed of a {@link Simulated} cluster. The first parameter of the method gets the seed:
 *
 * <pre>{@code
 * @UnderFaults
 * void survivesFaults(long seed) {
 *     Simulated.cluster(Ledger::new)
 *             .commands(random -> new Open("a" + random.nextInt(5), 100))
 *             .check(seed);
 * }
 * }</pre>
 *
 * <p>Each run has its own result and its own timeout. After a run has failed, the remaining runs are skipped, because they would usually report
 * the same mistake.
 *
 * <p>The system property or JUnit parameter {@code balsa.runs} overrides {@link #runs} for all tests. Use it in a nightly build, for example.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@TestTemplate
@ExtendWith(SeedExtension.class)
public @interface UnderFaults {
    /** Returns the number of runs, at least 1. Their seeds start at 1. */
    int runs() default Simulated.USUAL_RUNS;
}
