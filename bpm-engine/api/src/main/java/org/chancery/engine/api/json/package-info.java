/** The engine's shared JSON mapper. */
@NullMarked
package org.chancery.engine.api.json;

import org.jspecify.annotations.NullMarked;
