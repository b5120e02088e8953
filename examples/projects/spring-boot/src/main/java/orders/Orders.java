package orders;

import com.google.protobuf.StringValue;
import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvGateways;
import io.balsa.kv.KvStateMachine;
import io.balsa.monitoring.micrometer.NodeMeters;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.typed.codecs.JacksonCodec;
import io.balsa.typed.codecs.ProtobufCodec;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Properties;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.util.Assert;

/** Embeds the key-value store, with metrics and the gateway for etcd. Stores an order, reads it in two ways, and ends. */
@SpringBootApplication
public class Orders {
    sealed interface Order {}

    record Buy(String item, int count) implements Order {}

    private final Properties settings = PropertiesLoaderUtils.loadAllProperties("node.properties");
    private final String etcdPort = settings.getProperty("etcd.port");
    private final KvGateways gateways = KvGateways.of(settings);
    private final KvStateMachine store = new KvStateMachine();

    Orders() throws IOException {}

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments).close();
    }

    @Bean
    RaftNode node() {
        return RaftNode.launch(NodeConfig.fromProperties(settings), store);
    }

    @Bean
    KvGateways gateways(RaftNode node) {
        gateways.start(node, store);
        return gateways;
    }

    @Bean
    NodeMeters meters(RaftNode node) {
        return new NodeMeters(node);
    }

    @Bean
    KvClient client(RaftNode node) {
        return KvClient.open(ClientConfig.of(node));
    }

    @Bean
    CommandLineRunner firstOrder(KvClient client, MeterRegistry registry) {
        return arguments -> {
            JacksonCodec<Order> json = JacksonCodec.of(Order.class);
            byte[] key = ProtobufCodec.of(StringValue.parser()).encode(StringValue.of("first"));
            Order order = new Buy("tea", 2);

            client.put(key, json.encode(order));

            Assert.state(order.equals(json.decode(client.get(key).value())), "the order has changed");
            String answer = readAsEtcd(key);
            Assert.state(answer.contains(Base64.getEncoder().encodeToString(json.encode(order))), answer);
            Assert.state(registry.get("balsa.term").gauge().value() > 0, "the metrics show no term");
            System.out.println("stored " + order);
        };
    }

    private String readAsEtcd(byte[] key) throws IOException, InterruptedException {
        String body = "{\"key\":\"" + Base64.getEncoder().encodeToString(key) + "\"}";
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcdPort + "/v3/kv/range"))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
