import io.balsa.rocksdb.*
import io.balsa.statemachine.*
import io.balsa.typed.*
import io.balsa.typed.codecs.JacksonCodec
import java.io.IOException

val CODECS = Codecs(JacksonCodec.of(Command::class.java), Codec.STRING, Codec.STRING)

/** Sends an event to a session after a delay. The node keeps the timers, so there is no other state. */
class InMemory : TypedStateMachine<Command, String, String>, TimedStateMachine, SessionStateMachine {
    private lateinit var timers: Timers
    private lateinit var events: Events

    override fun codecs() = CODECS

    override fun useTimers(timers: Timers) {
        this.timers = timers
    }

    override fun useEvents(events: Events) {
        this.events = events
    }

    override fun apply(command: Command, entry: CommittedCommand) = execute(command) { timers.schedule(entry.sessionId(), entry.timeMs() + it) }

    override fun onTimer(timerId: Long, expiryMs: Long) {
        events.send(timerId, "due".toByteArray())
    }

    override fun onSessionOpened(sessionId: Long) {}

    override fun onSessionClosed(sessionId: Long, reason: SessionEnd) {
        timers.cancel(sessionId)
    }

    override fun query(query: String) = query

    override fun save() = ByteArray(0)

    override fun load(state: ByteArray) {}
}

/** The same service in RocksDB. */
class OnDisk : TypedRocksStateMachine<Command, String, String>(), TimedStateMachine, SessionStateMachine {
    override fun codecs() = CODECS

    override fun apply(command: Command, entry: CommittedCommand, batch: Batch) =
        execute(command) { batch.schedule(entry.sessionId(), entry.timeMs() + it) }

    override fun onTimer(timerId: Long, expiryMs: Long, batch: Batch) = batch.send(timerId, "due".toByteArray())

    override fun onSessionClosed(sessionId: Long, reason: SessionEnd, batch: Batch) = batch.cancel(sessionId)

    override fun query(query: String, state: StateReader) = query
}

private fun execute(command: Command, schedule: (Long) -> Unit) = when (command) {
    is Command.Remind -> "scheduled".also { schedule(command.delayMs) }
    Command.Ping -> "pong"
    Command.Fail -> throw IOException("a checked exception, on purpose")
}

// The other kinds inherit no conflicting methods either.

abstract class WithBuffers : StateMachine, TimedStateMachine, SessionStateMachine

abstract class WithOwnFiles : DiskStateMachine, TimedStateMachine, SessionStateMachine

abstract class InSharedDatabase(database: SharedDatabase, groupId: Int) :
    RocksStateMachine(database, groupId), TimedStateMachine, SessionStateMachine
