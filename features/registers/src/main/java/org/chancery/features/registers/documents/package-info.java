/** Shows issued documents: as PDF to their holder, and as a public page to whoever scans one. */
package org.chancery.features.registers.documents;
