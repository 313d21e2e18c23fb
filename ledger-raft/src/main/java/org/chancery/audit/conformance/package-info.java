/** The API of conformance checking: checkers, findings, statements and certification. Needs only the JDK. */
@NullMarked
package org.chancery.audit.conformance;

import org.jspecify.annotations.NullMarked;
