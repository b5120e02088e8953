package io.balsa.tools.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.balsa.node.Member;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupPlanTest {
    private static SetupPlan plan(final Store store, final Map<String, String> further) {
        return SetupPlan.first(store, 7, List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), List.of("anna"), further);
    }

    private final SetupPlan plan = plan(Store.KEY_VALUE, Map.of());

    @ParameterizedTest
    @CsvSource({
        "10.0.0.2, 2=10.0.0.2:7400:7401",
        "10.0.0.4, 4=10.0.0.4:7400:7401",
        "10.0.0.2:7500:7501, 4=10.0.0.2:7500:7501",
        "9=10.0.0.3, 9=10.0.0.3:7400:7401",
        "[fd00::4], 4=[fd00::4]:7400:7401"
    })
    void shouldKeepTheIdOfAKnownMachineAndGiveANewOneTheNext(final String address, final String member) {
        assertThat(plan.resolve(List.of(address))).containsExactly(Member.parse(member));
    }

    @Test
    void shouldRememberLaterMachinesAndTheirNewestIds() {
        final Properties stored = new Properties();
        stored.putAll(plan.with(plan.resolve(List.of("9=10.0.0.3"))).toSettings());

        assertThat(SetupPlan.of(stored).resolve(List.of("10.0.0.3", "10.0.0.4")))
                .extracting(Member::nodeId)
                .containsExactly(9, 10);
    }

    @ParameterizedTest
    @CsvSource({
        "a a, named twice",
        "4=a 4=b, named twice",
        "a:7400, not a machine",
        "fd00::4, brackets",
        "a/b, not a host",
        "0.0.0.0, cannot reach",
        "[::], cannot reach",
        "127.0.0.1, cannot reach",
        "10.0.0.4 localhost, cannot reach"
    })
    void shouldRefuseAWrongListOfMachines(final String addresses, final String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> plan.resolve(List.of(addresses.split(" "))))
                .withMessageContaining(message);
    }

    @Test
    void shouldLetAClusterBeginOnLoopbackAndMoveAway() {
        final SetupPlan local = SetupPlan.first(
                Store.KEY_VALUE, 7, List.of("127.0.0.1", "localhost:7500:7501", "[::1]"), List.of("anna"), Map.of());

        assertThat(local.resolve(List.of("1=10.0.0.1"))).containsExactly(Member.parse("1=10.0.0.1:7400:7401"));
    }

    @Test
    void shouldRequireTlsAndNeverTrustTheNetwork() {
        assertThat(plan.settingsOf(plan.firstMembers().get(1), Map.of()))
                .containsEntry("node.id", "2")
                .containsEntry("tls.mode", "REQUIRED")
                .containsEntry("admin.users", "anna")
                .doesNotContainKeys("network.trusted", "advertise", "bind");
    }

    @Test
    void shouldGiveALaterHostTheFirstMembersAndItsOwnAddress() {
        final SetupPlan ranges = plan(Store.RANGES, Map.of("ranges.memory.bytes", "1g"));

        assertThat(ranges.settingsOf(ranges.resolve(List.of("10.0.0.4")).getFirst(), Map.of("zone", "2")))
                .containsEntry("members", "1=10.0.0.1:7600:7601,2=10.0.0.2:7600:7601,3=10.0.0.3:7600:7601")
                .containsEntry("advertise", "10.0.0.4:7600:7601")
                .containsEntry("ranges.memory.bytes", "1g")
                .containsEntry("zone", "2");
    }

    @Test
    void shouldDemandCertificatesOnThePortForEtcd() {
        assertThat(plan.settingsOf(plan.firstMembers().getFirst(), Map.of("etcd.port", "2379")))
                .containsEntry("etcd.tls.certificate", "${config.dir}/node.pem")
                .containsEntry("etcd.tls.key", "${config.dir}/node.key")
                .containsEntry("etcd.tls.authorities", "${config.dir}/authorities.pem");
    }

    @ParameterizedTest
    @CsvSource({"tls.mode, OFF", "cluster.id, 7", "admin.users, *", "tick.millis, 5", "ranges.memory.bytes, 1g"})
    void shouldRefuseASettingThatItChoosesOrThatNoNodeHas(final String key, final String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> plan.settingsOf(plan.firstMembers().getFirst(), Map.of(key, value)))
                .withMessageContaining(key);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, ip:10.0.0.1",
        "[fd00::1], ip:fd00:0:0:0:0:0:0:1",
        "[fe80::1%eth0], ip:fe80:0:0:0:0:0:0:1",
        "db-1.example.org., dns:db-1.example.org",
        "db_1,"
    })
    void shouldNameTheHostInTheCertificateIfItCan(final String host, final String name) {
        assertThat(SetupPlan.hostName(host).orElse(null)).isEqualTo(name);
    }
}
