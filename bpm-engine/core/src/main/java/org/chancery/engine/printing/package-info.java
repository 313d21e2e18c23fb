/** Derives letters from the records of a case, checks document templates, and stores sealed files. */
package org.chancery.engine.printing;
