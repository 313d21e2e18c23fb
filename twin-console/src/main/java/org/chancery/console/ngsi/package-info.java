/** The NGSI-LD endpoint, which delegates to the twin's {@link org.chancery.twin.Ngsi}. */
package org.chancery.console.ngsi;
