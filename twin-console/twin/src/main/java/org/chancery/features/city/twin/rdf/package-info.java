/**
 * The city in RDF; the only package that uses Jena. Entities are {@code geo:Feature}s under their NGSI-LD ids, devices
 * are {@code sosa:Sensor}s or {@code sosa:Actuator}s, and readings are {@code sosa:Observation}s. Everything else uses
 * its NGSI-LD IRI.
 */
package org.chancery.features.city.twin.rdf;
