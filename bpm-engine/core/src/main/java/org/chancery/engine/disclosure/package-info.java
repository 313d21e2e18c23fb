/** Applies the disclosure gate to a case's fields. */
package org.chancery.engine.disclosure;
