package io.balsa.compare.build;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMResult;
import javax.xml.transform.stax.StAXSource;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * How a Maven project is connected to others. All of its profiles count.
 *
 * @param name its artifact id
 * @param modules their paths, relative to the project
 * @param needs the artifact ids of its parent and its dependencies
 * @param isParent whether its packaging is {@code pom}
 */
record Pom(String name, List<String> modules, List<String> needs, boolean isParent) {
    /** Reads a POM; empty if the file is no XML, such as a template. Maven reports such a file if the build needs it. */
    static Optional<Pom> read(final Path file) throws IOException {
        final XMLInputFactory parser = XMLInputFactory.newDefaultFactory();
        // A POM may use the entities of HTML without declaring them. No entity opens another file.
        parser.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        parser.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (InputStream bytes = Files.newInputStream(file)) {
            final XMLStreamReader reader = parser.createXMLStreamReader(bytes);
            final DOMResult document = new DOMResult();
            TransformerFactory.newDefaultInstance().newTransformer().transform(new StAXSource(reader), document);
            return below(document.getNode(), "project").findFirst().map(Pom::of);
        } catch (final XMLStreamException | TransformerException e) {
            return Optional.empty();
        }
    }

    private static Pom of(final Node project) {
        final List<Node> parts = Stream.concat(Stream.of(project), below(project, "profiles", "profile"))
                .toList();
        return new Pom(
                String.join("", texts(below(project, "artifactId"))),
                texts(parts.stream().flatMap(part -> below(part, "modules", "module"))),
                texts(Stream.concat(
                        below(project, "parent", "artifactId"),
                        parts.stream().flatMap(part -> below(part, "dependencies", "dependency", "artifactId")))),
                texts(below(project, "packaging")).contains("pom"));
    }

    private static Stream<Node> below(final Node start, final String... path) {
        Stream<Node> nodes = Stream.of(start);
        for (final String name : path) {
            nodes = nodes.flatMap(Pom::children)
                    .filter(child -> child.getNodeName().equals(name));
        }
        return nodes;
    }

    private static Stream<Node> children(final Node parent) {
        final NodeList children = parent.getChildNodes();
        return IntStream.range(0, children.getLength()).mapToObj(children::item);
    }

    private static List<String> texts(final Stream<Node> nodes) {
        return nodes.map(node -> node.getTextContent().strip()).toList();
    }
}
