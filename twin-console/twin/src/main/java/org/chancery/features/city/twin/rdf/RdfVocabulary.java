package org.chancery.features.city.twin.rdf;

import java.util.Map;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.shared.PrefixMapping;
import org.apache.jena.vocabulary.RDF;
import org.apache.jena.vocabulary.RDFS;
import org.apache.jena.vocabulary.XSD;
import org.chancery.features.city.twin.CityVocabulary;

/** The IRIs that the graph uses. */
final class RdfVocabulary {

    static final String SOSA = "http://www.w3.org/ns/sosa/";
    static final String GEO = "http://www.opengis.net/ont/geosparql#";
    static final String GEOF = "http://www.opengis.net/def/function/geosparql/";
    static final String UOM = "http://www.opengis.net/def/uom/OGC/1.0/";

    static final Node DESCRIBED = NodeFactory.createURI("urn:chancery:graph:described");
    static final Node REPORTED = NodeFactory.createURI("urn:chancery:graph:reported");

    /** The prefixes predefined for every query. */
    static final PrefixMapping PREFIXES = PrefixMapping.Factory.create()
            .setNsPrefixes(Map.of("city", CityVocabulary.NAMESPACE, "sosa", SOSA, "geo", GEO, "geof", GEOF, "uom", UOM))
            .setNsPrefixes(Map.of("rdf", RDF.uri, "rdfs", RDFS.uri, "xsd", XSD.NS))
            .setNsPrefix("ngsi", org.chancery.features.city.twin.ngsi.NgsiVocabulary.DEFAULT_NAMESPACE)
            .lock();

    private RdfVocabulary() {}

    /** Returns the node for a type or attribute, with the same IRI as in NGSI-LD. */
    static Node term(String name) {
        return NodeFactory.createURI(org.chancery.features.city.twin.ngsi.NgsiVocabulary.iri(name));
    }

    static Node sosa(String name) {
        return NodeFactory.createURI(SOSA + name);
    }

    static Node geo(String name) {
        return NodeFactory.createURI(GEO + name);
    }
}
