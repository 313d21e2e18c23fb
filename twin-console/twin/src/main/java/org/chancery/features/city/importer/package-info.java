/** Reads map and device files, and writes their entities to the city as an NGSI-LD client. */
package org.chancery.features.city.importer;
