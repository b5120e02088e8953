package io.balsa.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.network.Announcement;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AddressBookTest {
    private final NodeConfig.Builder config = NodeConfig.builder()
            .clusterId(7)
            .nodeId(1)
            .members(new Member(1, "one", 1, 2), new Member(2, "two", 1, 2))
            .dataDirectory(Path.of("unused"));

    @Test
    void shouldAnnounceNothingWhenNoAddressIsAdvertised() {
        final AddressBook book = open();

        assertThat(book.announcements()).isEmpty();
        assertThat(book.find(2)).isEqualTo(new Member(2, "two", 1, 2));
        assertThat(book.find(3)).isNull();
    }

    @Test
    void shouldRaiseItsGenerationOnlyWhenItsAddressHasChanged() {
        config.advertise("here");

        assertThat(open().own()).isEqualTo(at(1, 1, "here"));
        assertThat(open(at(1, 5, "here")).own()).isEqualTo(at(1, 5, "here"));
        assertThat(open(at(1, 5, "there")).own()).isEqualTo(at(1, 6, "here"));
    }

    @Test
    void shouldKnowTheSameAddressesInEveryOrderOfMessages() {
        final List<Announcement> messages = new ArrayList<>(
                List.of(at(2, 1, "z"), at(2, 2, "b"), at(2, 2, "c"), at(2, 2, "c"), at(3, 9, "a"), at(3, 1, "d")));
        for (int seed = 0; seed < 100; seed++) {
            Collections.shuffle(messages, new Random(seed));
            final AddressBook book = open();

            messages.forEach(book::merge);

            assertThat(book.announcements()).as("%s", messages).containsExactly(at(2, 2, "c"), at(3, 9, "a"));
        }
    }

    @Test
    void shouldBelieveANodeAboutItselfWhenItHasLostItsGeneration() {
        final AddressBook book = open(at(2, 5, "before"));

        book.mergeFirstHand(at(2, 1, "after"));
        book.mergeFirstHand(at(2, 1, "after"));

        assertThat(book.announcements()).containsExactly(at(2, 6, "after"));
        assertThat(book.changeCount()).isEqualTo(1);
    }

    @Test
    void shouldOutbidAnotherAddressForItselfOnlyWhenItAnnouncesOne() {
        final AddressBook silent = open();
        config.advertise("here");
        final AddressBook announcing = open();

        for (final AddressBook book : List.of(silent, announcing)) {
            book.merge(at(1, 5, "there"));
            assertThat(book.answerRival()).isEqualTo(at(1, 5, "there"));
            assertThat(book.answerRival()).isNull();
        }

        assertThat(silent.announcements()).isEmpty();
        assertThat(announcing.announcements()).containsExactly(at(1, 6, "here"));
    }

    @Test
    void shouldDiscardTheOldestFormerMembersWhenItIsFull() {
        final AddressBook book = open();

        IntStream.rangeClosed(2, 1000).forEach(nodeId -> book.merge(at(nodeId, 1, "host")));
        final int changes = book.changeCount();
        book.merge(at(3, 1, "host"));

        assertThat(book.announcements())
                .hasSize(AddressBook.CAPACITY)
                .startsWith(at(2, 1, "host"), at(1002 - AddressBook.CAPACITY, 1, "host"));
        assertThat(book.changeCount())
                .as("members would send it back and forth")
                .isEqualTo(changes);
    }

    @Test
    void shouldUseTheSettingsOfOthersOnlyWhenItKnowsNoOtherAddress() {
        final AddressBook book = open(at(3, 1, "announced"));

        IntStream.rangeClosed(1, 4).forEach(nodeId -> book.merge(at(nodeId, Announcement.FROM_SETTINGS, "listed")));

        assertThat(book.answerRival()).isNull();
        assertThat(book.toPassOn(nodeId -> true))
                .containsExactly(at(2, 0, "two"), at(3, 1, "announced"), at(4, 0, "listed"));
        assertThat(book.toPassOn(nodeId -> false)).containsExactly(at(3, 1, "announced"));
        assertThat(open().toPassOn(nodeId -> true)).isEmpty();
    }

    private AddressBook open(final Announcement... stored) {
        return new AddressBook(config.build(), List.of(stored), nodeId -> nodeId <= 2);
    }

    private static Announcement at(final int nodeId, final long generation, final String host) {
        return new Announcement(nodeId, generation, host + ":1:2");
    }
}
