package io.balsa.compare.report;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes results as JUnit XML, which build servers can show. */
public final class JUnitSuite {
    /** Name of the file. */
    public static final String NAME = "junit.xml";

    /** The result of a test case. */
    public enum Result {
        /** The result is good. */
        PASSED,
        /** The result is unknown. */
        SKIPPED,
        /** A value is worse than allowed. */
        FAILED,
        /** The measurement failed. */
        ERROR
    }

    /**
     * A test case.
     *
     * @param group group in which build servers show it
     * @param seconds duration; 0 if the duration of another case already includes this time
     * @param message one line, shown unless the case passed
     * @param text all details
     */
    public record Case(String group, String name, double seconds, Result result, String message, String text) {}

    private JUnitSuite() {}

    /**
     * Writes the file.
     *
     * @param name name of the suite
     * @param startedAt start time in UTC, ISO 8601
     * @return the file
     * @throws IOException if the file cannot be written
     */
    public static Path write(
            final Path file, final String name, final String startedAt, final double seconds, final List<Case> cases)
            throws IOException {
        final StringWriter text = new StringWriter();
        try {
            final XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", clean(name));
            xml.writeAttribute("timestamp", clean(startedAt));
            xml.writeAttribute("time", seconds(seconds));
            xml.writeAttribute("tests", Integer.toString(cases.size()));
            xml.writeAttribute("failures", count(cases, Result.FAILED));
            xml.writeAttribute("errors", count(cases, Result.ERROR));
            xml.writeAttribute("skipped", count(cases, Result.SKIPPED));
            for (final Case one : cases) {
                render(xml, one);
            }
            xml.writeCharacters("\n");
            xml.writeEndElement();
            xml.writeEndDocument();
            xml.close();
        } catch (final XMLStreamException e) {
            throw new IOException("cannot write XML: file=" + file, e);
        }
        return Files.writeString(file, text + "\n", StandardCharsets.UTF_8);
    }

    private static void render(final XMLStreamWriter xml, final Case one) throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", clean(one.group()));
        xml.writeAttribute("name", clean(one.name()));
        xml.writeAttribute("time", seconds(one.seconds()));
        switch (one.result()) {
            case PASSED -> renderText(xml, one);
            case SKIPPED -> {
                xml.writeEmptyElement("skipped");
                xml.writeAttribute("message", clean(one.message()));
                renderText(xml, one);
            }
            case FAILED -> renderProblem(xml, "failure", one);
            case ERROR -> renderProblem(xml, "error", one);
        }
        xml.writeEndElement();
    }

    private static void renderText(final XMLStreamWriter xml, final Case one) throws XMLStreamException {
        xml.writeStartElement("system-out");
        xml.writeCharacters(clean(one.text()));
        xml.writeEndElement();
    }

    private static void renderProblem(final XMLStreamWriter xml, final String kind, final Case one)
            throws XMLStreamException {
        xml.writeStartElement(kind);
        xml.writeAttribute("message", clean(one.message()));
        xml.writeCharacters(clean(one.text()));
        xml.writeEndElement();
    }

    private static String count(final List<Case> cases, final Result result) {
        return Long.toString(
                cases.stream().filter(one -> one.result() == result).count());
    }

    private static String seconds(final double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }

    /** Replaces the characters that XML does not allow in any form, not even escaped. */
    private static String clean(final String text) {
        return text.replaceAll("[^\\t\\n\\r\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]", "?");
    }
}
