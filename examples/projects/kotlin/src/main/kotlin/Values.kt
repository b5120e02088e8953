import com.fasterxml.jackson.annotation.JsonInclude
import io.balsa.typed.codecs.JacksonCodec
import java.util.TreeMap

sealed interface Command {
    data class Remind(val delayMs: Long, val text: String? = "now", val times: Int = 1, val isUrgent: Boolean = true) : Command

    data object Ping : Command

    object Fail : Command
}

sealed class Shape {
    data class Circle(val radius: Double) : Shape()
}

enum class Color { RED }

@JvmInline
value class UserId(val name: String)

data class Owned(val owner: UserId, val helper: UserId?, val readers: List<UserId>, val size: UInt, val shares: Map<UserId, Int>)

data class Mixed(val all: List<Command>, val shapes: Map<Color, Shape>, val pair: Pair<String, Long>, private val xAxis: Int, val URL: String?) {
    val size get() = all.size
}

data class Tagged(val tags: MutableSet<String>, val byUser: Map<String, Set<String>>)

data class Computed(val count: Int) {
    val twice by lazy { 2 * count }
}

data class Extended(val name: String, @JsonInclude(JsonInclude.Include.NON_NULL) val added: String? = null)

data class State(var count: Long = 1, val limit: Long = count, val names: MutableMap<String, Long> = TreeMap(), val owner: UserId = UserId(""))

private inline fun <reified T : Any> roundTrip(value: T, json: String? = null): T {
    val codec = JacksonCodec.of(T::class.java)
    val bytes = codec.encode(value)
    val decoded = codec.decode(bytes)
    check(decoded == value && (json == null || json == String(bytes))) { "$value became ${String(bytes)}, and then $decoded" }
    return decoded
}

/** Each kind of Kotlin class is decoded as it was encoded. */
fun checkValues() {
    roundTrip<Command>(Command.Remind(0, null, 0, false), """{"@type":"Remind","delayMs":0,"isUrgent":false,"text":null,"times":0}""")
    roundTrip<Command>(Command.Ping, """{"@type":"Ping"}""")
    roundTrip<Command>(Command.Fail)
    roundTrip(Unit)
    roundTrip(Mixed(listOf(Command.Ping), mapOf(Color.RED to Shape.Circle(0.0)), "a" to 0, 1, "u"))
    roundTrip(Mixed(emptyList(), emptyMap(), "" to 1, 0, null))
    roundTrip(UserId("ana"))
    roundTrip(Owned(UserId("ana"), UserId("bob"), listOf(UserId("eve")), UInt.MAX_VALUE, mapOf(UserId("ana") to 1)))
    roundTrip(Owned(UserId(""), null, emptyList(), 0u, emptyMap()))
    val tagged = Tagged(mutableSetOf("b", "a"), mapOf("z" to setOf("d", "c"), "y" to emptySet()))
    check(roundTrip(tagged).toString() == tagged.toString())
    roundTrip(Computed(2), """{"count":2}""")
    roundTrip(Extended("a"), """{"name":"a"}""")
    check(roundTrip(State(5, 0, owner = UserId("ana"))).names is TreeMap)
}
