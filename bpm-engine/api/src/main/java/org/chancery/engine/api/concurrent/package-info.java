/** Named daemon threads. */
@NullMarked
package org.chancery.engine.api.concurrent;

import org.jspecify.annotations.NullMarked;
