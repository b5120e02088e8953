package io.balsa.testkit;

import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The requests of {@link Shelves}. A key is a number from 0 to 19. The command {@code "add KEY MS"} puts an item on a
 * shelf, which a timer empties later. {@code "split KEY CHILD"} hands over the keys from that one on. The answer is a count, or {@code "moved GROUP"}.
 */
class ShelfKeys implements Sharding<Integer, String, String, String> {
    static final Codecs<String, String, String> CODECS = new Codecs<>(Codec.STRING, Codec.STRING, Codec.STRING);
    static final String MOVED = "moved ";
    static final int COUNT = 20;

    static int word(final String command, final int position) {
        return Integer.parseInt(command.split(" ", -1)[position]);
    }

    @Override
    public Codecs<String, String, String> codecs() {
        return CODECS;
    }

    @Override
    public List<Integer> keys() {
        return IntStream.range(0, COUNT).boxed().toList();
    }

    @Override
    public String command(final Integer key, final Random random) {
        return "add " + key + " " + random.nextInt(400);
    }

    @Override
    public String read(final Integer key) {
        return key.toString();
    }

    @Override
    public String split(final Integer key, final int childId) {
        return "split " + key + " " + childId;
    }

    @Override
    public int movedTo(final String result) {
        return result.startsWith(MOVED) ? word(result, 1) : HERE;
    }
}
