/** The value model that forms, variables, expressions, records and witnesses share. It does not depend on Operaton. */
package org.chancery.engine.api.value;
