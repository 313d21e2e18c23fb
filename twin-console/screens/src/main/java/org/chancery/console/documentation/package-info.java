/** Generates a service's printable documentation from its files alone, as HTML and PDF (ADR 0047). */
package org.chancery.console.documentation;
