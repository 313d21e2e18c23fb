/** The NGSI-LD endpoint, which delegates to the twin's {@link org.chancery.features.city.twin.NgsiService}. */
package org.chancery.features.city.console.ngsi;
