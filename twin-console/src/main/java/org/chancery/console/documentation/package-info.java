/** The printable documentation of a service, made from its files alone, as HTML and as PDF (ADR 0047). */
package org.chancery.console.documentation;
