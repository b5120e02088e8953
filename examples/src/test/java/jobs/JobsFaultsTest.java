package jobs;

import io.balsa.testing.Slow;
import io.balsa.testkit.Simulated;
import io.balsa.testkit.UnderFaults;

@Slow
class JobsFaultsTest {
    @UnderFaults
    void shouldAgreeOnWhatIsDue(final long seed) {
        Simulated.cluster(Jobs::new)
                .commands(random -> random.nextBoolean()
                        ? new Jobs.Add("job", random.nextInt(500))
                        : new Jobs.Remove(random.nextInt(1_000)))
                .queries(random -> Jobs.State.DUE)
                .check(seed);
    }
}
