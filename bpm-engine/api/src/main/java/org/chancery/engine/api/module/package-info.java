/** The modules that extend the engine, and how they are found. */
@NullMarked
package org.chancery.engine.api.module;

import org.jspecify.annotations.NullMarked;
