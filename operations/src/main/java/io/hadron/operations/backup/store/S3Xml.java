package io.hadron.operations.backup.store;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The texts of an answer by the names of their elements. An answer that is no XML has none. */
final class S3Xml {
    private final Map<String, List<String>> texts = new HashMap<>();

    S3Xml(String document) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(document));
            StringBuilder text = new StringBuilder();
            while (reader.hasNext()) {
                switch (reader.next()) {
                    case XMLStreamConstants.START_ELEMENT -> text.setLength(0);
                    case XMLStreamConstants.CHARACTERS -> text.append(reader.getText());
                    case XMLStreamConstants.END_ELEMENT ->
                            texts.computeIfAbsent(reader.getLocalName(), _ -> new ArrayList<>())
                                    .add(text.toString());
                    default -> {}
                }
            }
        } catch (XMLStreamException _) {
            texts.clear();
        }
    }

    List<String> all(String element) {
        return texts.getOrDefault(element, List.of());
    }

    /** Returns an empty text if the element is absent. */
    String first(String element) {
        return all(element).stream().findFirst().orElse("");
    }
}
