package io.balsa.apply;

import io.balsa.apply.call.CallScratch;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.EventsReleaseEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import io.balsa.codec.sbe.entry.TimeEntryDecoder;

/**
 * What one thread needs to apply entries. It serves one replica at a time, and keeps nothing for it between two entries.
 *
 * <p>Threading: that thread.
 */
final class ApplyScratch {
    final CallScratch calls;
    final EntryCommand command = new EntryCommand();
    final MessageHeaderDecoder header = new MessageHeaderDecoder();
    final CommandEntryDecoder commandEntry = new CommandEntryDecoder();
    final SessionOpenEntryDecoder openEntry = new SessionOpenEntryDecoder();
    final SessionCloseEntryDecoder closeEntry = new SessionCloseEntryDecoder();
    final EventsReleaseEntryDecoder releaseEntry = new EventsReleaseEntryDecoder();
    final TimeEntryDecoder timeEntry = new TimeEntryDecoder();

    ApplyScratch(final int maxResponseLength) {
        calls = new CallScratch(maxResponseLength);
    }
}
