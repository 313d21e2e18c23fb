/** The NGSI-LD endpoint, which delegates to the twin's {@link org.chancery.twin.NgsiService}. */
package org.chancery.console.ngsi;
