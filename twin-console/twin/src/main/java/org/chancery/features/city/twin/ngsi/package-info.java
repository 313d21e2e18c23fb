/**
 * NGSI-LD (ETSI GS CIM 009 V1.8.1, the source of all clause numbers here) on top of the twin's read model and journal.
 * The entry point is {@link org.chancery.features.city.twin.ngsi.NgsiContextBroker}. Types and attributes always use their
 * <em>stored</em> names: their IRIs compacted with the city's {@code @context}. {@code JsonLdContext} translates a
 * client's own terms. See ADR 0055.
 */
package org.chancery.features.city.twin.ngsi;
