import io.balsa.client.*
import io.balsa.node.*
import io.balsa.statemachine.StateMachine
import io.balsa.testkit.Simulated
import io.balsa.typed.*
import java.nio.file.Files
import java.nio.file.Path
import java.util.concurrent.CompletableFuture
import java.util.concurrent.TimeUnit

fun main() {
    checkValues()
    remind(InMemory())
    remind(OnDisk())
    Simulated.cluster(::InMemory).commands { listOf(Command.Ping, Command.Fail, Command.Remind(5))[it.nextInt(3)] }.check(1)
    println("got both reminders")
}

private class FirstEvent : TypedEventHandler<String> {
    val text = CompletableFuture<String>()

    override fun eventCodec() = Codec.STRING

    override fun onEvent(number: Long, event: String) {
        text.complete(event)
    }

    override fun onEventsMissed(firstNumber: Long, lastNumber: Long) {}

    override fun onSessionLost() {}
}

private fun remind(machine: StateMachine) {
    val config = NodeConfig.builder()
        .clusterId(7)
        .nodeId(1)
        .members(Member(1, "127.0.0.1", 7431, 7432))
        .dataDirectory(Files.createTempDirectory(Path.of("build"), "data"))
        .build()
    val event = FirstEvent()
    RaftNode.launch(config, machine).use { node ->
        TypedClient(BalsaClient.open(ClientConfig.builder().node(node).events(event).build()), CODECS).use { client ->
            check(runCatching { client.command(Command.Fail) }.exceptionOrNull() is ClientException)
            check(client.command(Command.Remind(10)) == "scheduled")
            check(event.text.get(1, TimeUnit.MINUTES) == "due")
        }
    }
}
