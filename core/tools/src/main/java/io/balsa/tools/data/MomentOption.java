package io.balsa.tools.data;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import picocli.CommandLine;

/**
 * Converts the value of an option that is a date and a time. The value must name its time zone. A guessed zone could be wrong by hours, and
 * the user would restore the state of a wrong time without noticing.
 */
final class MomentOption implements CommandLine.ITypeConverter<Instant> {
    /** Describes the accepted format in the help text of an option. */
    static final String FORM =
            "A date and a time with its zone, such as 2026-12-24T17:30:00Z (UTC) or 2026-12-24T18:30:00+01:00";

    @Override
    public Instant convert(final String value) {
        // Also accept the output of the Unix command "date", and the times in the event log of a node.
        final String text = value.strip()
                .toUpperCase(Locale.ROOT)
                .replaceFirst(" ?UTC$", "Z")
                .replaceFirst("(:\\d\\d(?:[.,]\\d+)?) ?([+-]\\d\\d):?(\\d\\d)$", "$1$2:$3")
                .replace(' ', 'T')
                .replace(',', '.');
        try {
            final TemporalAccessor moment =
                    DateTimeFormatter.ISO_DATE_TIME.parseBest(text, Instant::from, LocalDateTime::from);
            if (moment instanceof LocalDateTime local) {
                throw withoutZone(value, local);
            }
            return Instant.ofEpochMilli(((Instant) moment).toEpochMilli());
        } catch (final DateTimeException | ArithmeticException e) {
            throw new CommandLine.TypeConversionException("not a date and a time: " + value
                    + "; write it as 2026-12-24T17:30:00Z for UTC, or with an offset as 2026-12-24T18:30:00+01:00");
        }
    }

    private static CommandLine.TypeConversionException withoutZone(final String value, final LocalDateTime time) {
        final ZonedDateTime here = time.atZone(ZoneId.systemDefault());
        return new CommandLine.TypeConversionException("the time has no zone: " + value + "; write "
                + time.toInstant(ZoneOffset.UTC) + " for UTC"
                + (here.getOffset().equals(ZoneOffset.UTC)
                        ? ", or add an offset such as +01:00"
                        : ", or " + DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(here) + " for this machine's zone"));
    }
}
