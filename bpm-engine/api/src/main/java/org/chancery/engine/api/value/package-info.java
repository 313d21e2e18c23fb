/** The value model that forms, variables, expressions, records and witnesses share. It does not depend on Operaton. */
@NullMarked
package org.chancery.engine.api.value;

import org.jspecify.annotations.NullMarked;
