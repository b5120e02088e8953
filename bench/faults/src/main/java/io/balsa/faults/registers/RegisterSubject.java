package io.balsa.faults.registers;

import io.balsa.client.ClientConfig;
import io.balsa.faults.run.Fault;
import io.balsa.faults.run.Server;
import io.balsa.faults.run.Site;
import io.balsa.faults.run.Subject;
import io.balsa.node.Member;
import io.balsa.rig.JavaProgram;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.safety.HistoryFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.CloseHelper;

/** What the runs of nodes and of hosts share. Beside the callers, other clients misbehave. */
abstract class RegisterSubject implements Subject {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    final Site site;
    final RegisterWork work;
    final SimRandom random;
    final ClientConfig clientConfig;
    private final String kind;
    private final RudeClient rude;

    /** @param kind see {@link RegisterServer} */
    RegisterSubject(final Site site, final String kind) {
        this.site = site;
        this.kind = kind;
        work = new RegisterWork(site);
        random = site.random("workload", 0);
        rude = new RudeClient(random);
        clientConfig = site.isHard()
                ? ClientConfig.of(site.clientAddresses())
                : ClientConfig.builder()
                        .members(site.clientAddresses())
                        .requestTimeout(REQUEST_TIMEOUT)
                        .build();
    }

    @Override
    public JavaProgram program(final Server server) {
        return JavaProgram.of(
                RegisterServer.class,
                kind,
                server.settingsFile(
                        site.isHard()
                                ? ProcessSettings.drawUsual(server.random())
                                : ProcessSettings.draw(server.identity(), server.random())),
                site.isHard() ? RegisterServer.SLOW : RegisterServer.FAST);
    }

    @Override
    public boolean takeLine(final Server server, final String line) {
        final boolean isApplied = !line.isEmpty() && Character.isDigit(line.charAt(0));
        if (isApplied) {
            work.onApplied(server.id(), AppliedCommand.of(line));
        }
        return isApplied;
    }

    @Override
    public void beforeFault(final Fault fault, final double share) throws IOException {
        final Member visited =
                site.servers().get(random.below(site.servers().size())).member();
        rude.connect(new InetSocketAddress(visited.host(), visited.clientPort()));
        work.hurry();
    }

    @Override
    public boolean hasProgressSince(final long timeNs) {
        return work.hasWriteSince(timeNs);
    }

    @Override
    public void finish() {
        work.finish();
    }

    @Override
    public void writeHistory(final Path file) throws IOException {
        HistoryFile.write(file, work.operations());
    }

    @Override
    public String check() {
        work.check();
        return "calls             " + work.answered() + " answered, linearizable; each applied once, with equal states";
    }

    @Override
    public void close() {
        CloseHelper.closeAll(work, rude);
    }
}
