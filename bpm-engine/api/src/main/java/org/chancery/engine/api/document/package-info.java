/** The documents and comments of a case. */
@NullMarked
package org.chancery.engine.api.document;

import org.jspecify.annotations.NullMarked;
