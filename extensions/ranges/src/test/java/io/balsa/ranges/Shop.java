package io.balsa.ranges;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** The application that the page shows. */
public record Shop(RangeStore store) {
    /** An index: the item and its entry change together. */
    void setPrice(final String item, final long cents) {
        store.run(tx -> {
            final byte[] old = tx.get(Keys.of("item", item));
            if (old != null) {
                tx.delete(Keys.of("price", Keys.parts(old).get(0), item));
            }
            tx.put(Keys.of("item", item), Keys.of(cents));
            tx.put(Keys.of("price", cents, item), new byte[0]);
            return null;
        });
    }

    List<Object> cheapest(final int count) {
        return store.run(tx -> tx.scan(Keys.of("price"), Keys.endOf("price"), count).stream()
                .map(entry -> Keys.parts(entry.getKey()).get(2))
                .toList());
    }

    /** A counter and a queue. Orders read nothing, so they never conflict with each other. */
    void order(final String item) {
        store.run(tx -> {
            tx.add(Keys.of("orders"), 1);
            tx.put(Keys.of("queue", tx.version(), UUID.randomUUID()), Keys.of(item));
            return null;
        });
    }

    long orders() {
        return Transaction.numberOf(store.get(Keys.of("orders")));
    }

    /** Takes the oldest order, or returns null. It conflicts only with a caller that takes the same one. */
    Object ship() {
        return store.run(tx -> {
            final var first = tx.withoutConflicts().scan(Keys.of("queue"), Keys.endOf("queue"), 1);
            if (first.isEmpty()) {
                return null;
            }
            final byte[] order = tx.get(first.get(0).getKey());
            tx.delete(first.get(0).getKey());
            return Keys.parts(order).get(0);
        });
    }

    /** Uses each method. */
    public static List<String> tour(final String hosts) {
        try (RangeStore store = RangeStore.open(hosts)) {
            final Shop shop = new Shop(store);
            shop.setPrice("pen", 1000);
            shop.setPrice("ink", 300);
            shop.setPrice("pen", 90);
            shop.order("ink");
            shop.order("pen");
            return Stream.of(shop.cheapest(5), shop.orders(), shop.ship(), shop.ship(), shop.ship())
                    .map(String::valueOf)
                    .toList();
        }
    }
}
