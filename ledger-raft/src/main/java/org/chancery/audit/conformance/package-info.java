/** The API of conformance checking: checkers, findings, statements and certification. Needs only the JDK. */
package org.chancery.audit.conformance;
